package org.hito.history;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryQuery;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.PeopleDirectory;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lets auditors browse the whole audit log: its streams (one hash chain per initiative, per council and so on) and
 * their entries. Everyone else is denied.
 */
@Component
public class AuditLogBrowser {

    /** @param name of the stream's subject, or else of the stream itself */
    public record Line(History.Head head, String name) {}

    /**
     * A filter for a stream's entries; a null component does not filter.
     *
     * @param kind the event's prefix before the dot, such as {@code access}
     * @param person username or name
     */
    public record Filter(
            AuditStream stream,
            @Nullable String kind,
            @Nullable String person,
            @Nullable Instant from,
            @Nullable Instant until) {}

    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final Bodies bodies;
    private final AuditNames names;
    private final People people;
    private final PeopleDirectory directory;

    AuditLogBrowser(
            History history,
            InitiativeHistory initiativeHistory,
            Bodies bodies,
            AuditNames names,
            People people,
            PeopleDirectory directory) {
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.bodies = bodies;
        this.names = names;
        this.people = people;
        this.directory = directory;
    }

    public PageOf<Line> streams(@Nullable String after, int limit) {
        requireAuditor();
        return history.streams(after, limit).with(heads -> {
            Map<String, String> about =
                    names.ofStreams(heads.stream().map(History.Head::stream).toList());
            return heads.stream()
                    .map(it -> new Line(it, about.getOrDefault(it.stream(), it.stream())))
                    .toList();
        });
    }

    /** Entries of a stream, newest first. */
    public PageOf<DescribedEntry> entries(Filter filter, @Nullable String after, int limit) {
        requireAuditor();
        PageOf<org.hito.audit.HistoryEntry> page = history.page(
                new HistoryQuery(
                        filter.stream,
                        findPeople(filter.person),
                        filter.kind == null || filter.kind.isBlank() ? null : filter.kind.strip() + ".",
                        filter.from,
                        filter.until,
                        true),
                after,
                limit);
        return new PageOf<>(initiativeHistory.describe(page.items()), page.next());
    }

    public DescribedEntry entry(AuditStream stream, String seq) {
        requireAuditor();
        return initiativeHistory
                .describe(List.of(history.entry(stream, InitiativeHistory.number(seq))
                        .orElseThrow(() -> new NotFound("problem.entry-not-found"))))
                .get(0);
    }

    public List<String> kinds(AuditStream stream) {
        requireAuditor();
        return history.kinds(stream);
    }

    /** The body that a stream is about. */
    public Body body(UUID id) {
        requireAuditor();
        return bodies.get(id);
    }

    /** Returns the person with this username or else all people with this name, possibly none. Returns null for blank input. */
    public @Nullable Set<UUID> findPeople(@Nullable String typed) {
        if (typed == null || typed.isBlank()) {
            return null;
        }
        return people.findByUsername(typed.strip())
                .map(it -> Set.of(it.id()))
                .orElseGet(() -> directory.findByTypedName(typed));
    }

    public void requireAuditor() {
        if (!people.current().has(Role.AUDITOR)) {
            throw new NotAllowed("problem.auditor-only");
        }
    }
}
