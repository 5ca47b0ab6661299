package org.hito.history.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.record.Aspect.AuditSearchKind;
import org.hito.audit.record.Aspect.HistoryPage;
import org.hito.audit.record.RecordLookup;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.platform.AsOfTime;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the link from a page that shows a past date to the changes made since then. Auditors get a search of the whole
 * audit log, and other users the history of the record's initiative.
 */
@Component
public class ChangesSinceLink {

    private static final String INITIATIVES = "initiatives";
    private static final Pattern PATH =
            Pattern.compile("/(?<collection>[a-z-]+)(?:/(?<id>[^/]+)(?:/(?<part>[^/]+).*)?)?");
    private static final Set<Sight> READ_HISTORY = EnumSet.of(Sight.AUDIT, Sight.TEAM, Sight.BODY);

    private final RecordTypes types;
    private final RecordLookup records;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;

    ChangesSinceLink(
            RecordTypes types,
            RecordLookup records,
            Initiatives initiatives,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar) {
        this.types = types;
        this.records = records;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
    }

    /**
     * @param page a path without a query string
     * @return null if the page shows today, or the user may read no such history
     */
    public @Nullable String of(String page) {
        Instant read = AsOfTime.read();
        Matcher path = PATH.matcher(page);
        if (read == null || !path.matches()) {
            return null;
        }
        RecordType<?> type = types.inCollection(path.group("collection")).orElse(null);
        if (type == null) {
            return null;
        }
        // a date means its last second, so the changes begin with the next second
        LocalDate from = calendar.dayOf(read.plusSeconds(1));
        boolean ofInitiative = path.group("collection").equals(INITIATIVES);
        // error pages are shown as of the date too, so the id may be any text
        Optional<UUID> id = Optional.ofNullable(path.group("id")).flatMap(Ids::find);
        if (!ofInitiative && people.current().has(Role.AUDITOR)) {
            String search = "/audit/search?"
                    + type.first(AuditSearchKind.class)
                            .map(it -> "kind=" + it.kind() + "&")
                            .orElse("");
            return path.group("id") == null
                    ? search + "from=" + from
                    : id.map(it -> search + "about=" + it + "&from=" + from).orElse(null);
        }
        Optional<RecordType<?>> shown =
                ofInitiative ? types.listedOn("/initiatives/{id}/" + path.group("part")) : Optional.of(type);
        return id.flatMap(it -> records.initiative(type, it))
                .flatMap(initiatives::find)
                .filter(it -> READ_HISTORY.contains(access.sight(it)))
                .map(it ->
                        ownHistory(type, id.orElseThrow(), it).orElseGet(() -> historyOf(it, shown)) + "since=" + from)
                .orElse(null);
    }

    /** A record's own history shows work in progress, which members of the council do not see. */
    private Optional<String> ownHistory(RecordType<?> type, UUID id, Initiative initiative) {
        return type.first(HistoryPage.class)
                .filter(it -> access.sight(initiative) != Sight.BODY)
                .map(it -> it.path().replace("{id}", id.toString()) + "?");
    }

    /** Filtered by the prefix that the events of the record type have. */
    private static String historyOf(Initiative initiative, Optional<RecordType<?>> shown) {
        return "/initiatives/" + initiative.id() + "/history?"
                + shown.flatMap(it -> it.eventNames().stream().findFirst())
                        .map(event -> "kind=" + event.substring(0, event.indexOf('.')) + "&")
                        .orElse("");
    }
}
