package org.hito.integration.event;

import java.util.List;
import java.util.UUID;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.PublishedEvents.Source;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.UserAccessScope;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads the event feed for a polling client, limited to the events that the current user may see. Administrators read
 * all events, as their webhooks do.
 */
@Component
public class VisibleEvents {

    /** @param next the position to resume from; it also passes the events that were filtered out */
    public record Page(List<Event> events, long next) {}

    private final EventFeed feed;
    private final RecordTypes records;
    private final People people;
    private final InitiativeAccess access;
    private final JdbcClient jdbc;

    VisibleEvents(EventFeed feed, RecordTypes records, People people, InitiativeAccess access, JdbcClient jdbc) {
        this.feed = feed;
        this.records = records;
        this.people = people;
        this.access = access;
        this.jdbc = jdbc;
    }

    /** An empty page that resumes with the next new event. */
    public Page latest() {
        return new Page(List.of(), feed.head());
    }

    public Page after(long position, List<String> types, @Nullable UUID initiative, int limit) {
        // Access is read after the head, so that it includes what the events themselves granted.
        long head = feed.head();
        if (head <= position) {
            return new Page(List.of(), position);
        }
        PersonView reader = people.current();
        UserAccessScope scope = new UserAccessScope(jdbc, access, reader.oversees());
        String condition = "position <= " + scope.parameter(head) + " AND " + visible(scope, types)
                + (initiative == null ? "" : " AND event.initiative = " + scope.parameter(initiative));
        List<Event> events = feed.select(position, limit, condition, scope::applyTo);
        return new Page(
                events, events.size() < limit ? head : events.get(limit - 1).position());
    }

    private String visible(UserAccessScope scope, List<String> wanted) {
        StringBuilder cases = new StringBuilder("CASE");
        for (RecordType<?> record : records.all()) {
            for (PublishedEvents events : record.all(PublishedEvents.class)) {
                String[] types = events.sources().stream()
                        .map(Source::type)
                        .filter(wanted::contains)
                        .toArray(String[]::new);
                cases.append(" WHEN event.type = ANY (%s) THEN (%s)"
                        .formatted(
                                scope.parameter(types),
                                scope.condition(events.visibility(), record.readRule(), PublishedEvents.INITIATIVE)));
            }
        }
        return cases.append(" END").toString();
    }
}
