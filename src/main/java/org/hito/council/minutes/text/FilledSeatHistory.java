package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.Session;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads from the audit log which council seats were filled at each moment of a session. The session itself stores only
 * the state at its end.
 */
@Component
public class FilledSeatHistory {

    private static final Set<String> EVENTS =
            Set.of(CouncilAuditEvents.SESSION_OPENED, CouncilAuditEvents.SESSION_SEATS_CHANGED);

    private final History history;

    FilledSeatHistory(History history) {
        this.history = history;
    }

    /** The number of members from each moment on. The first key is the opening. Empty for a written vote. */
    NavigableMap<Instant, Integer> of(Session session) {
        NavigableMap<Instant, Integer> members = new TreeMap<>();
        Instant opened = session.started();
        if (opened == null || session.seats().isEmpty()) {
            return members;
        }
        entries(session)
                .forEach(entry -> holders(entry, session)
                        .ifPresent(it -> members.put(
                                members.isEmpty() ? opened : Collections.max(List.of(entry.at(), opened.plusNanos(1))),
                                it.size())));
        // Earlier releases did not log the holders.
        members.putIfAbsent(opened, (int) session.seats().stream()
                .filter(it -> it.holder() != null || !it.attendancePeriods().isEmpty())
                .count());
        return members;
    }

    /** Everybody who held a seat during the session, starting with those at its opening. */
    public Stream<UUID> everyHolder(Session session) {
        return entries(session).flatMap(it -> holders(it, session).stream()).flatMap(List::stream);
    }

    private Stream<HistoryEntry> entries(Session session) {
        HistoryQuery query = new HistoryQuery(
                AuditStream.body(session.body()), null, "council.session-", session.convenedAt(), null, false);
        return PageOf.all(after -> history.page(query, after, PageLimit.MAX)).filter(it -> EVENTS.contains(it.event()));
    }

    /** The entry lists each seat as its id and its holder's, which is "null" for a vacant seat. */
    private static Optional<List<UUID>> holders(HistoryEntry entry, Session session) {
        Map<String, @Nullable Object> data = entry.data();
        return data != null
                        && session.id().toString().equals(data.get("session"))
                        && data.get("holders") instanceof List<?> holders
                ? Optional.of(holders.stream()
                        .map(it -> String.valueOf(it).split(" ", -1)[1])
                        .filter(it -> !it.equals("null"))
                        .map(UUID::fromString)
                        .toList())
                : Optional.empty();
    }
}
