package org.hito.council.minutes;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.council.session.Session;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Reads from the audit log how many council seats were filled at each moment of a session. The session itself stores only
 * the state at its end.
 */
@Component
class FilledSeatHistory {

    private static final Set<String> EVENTS = Set.of("council.session-opened", "council.session-seats-changed");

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
        HistoryQuery query = new HistoryQuery(
                AuditStream.body(session.body()), null, "council.session-", session.convenedAt(), null, false);
        PageOf.all(after -> history.page(query, after, PageLimit.MAX))
                .filter(it -> EVENTS.contains(it.event()))
                .forEach(entry -> filledSeats(entry, session)
                        .ifPresent(it -> members.put(
                                members.isEmpty() ? opened : Collections.max(List.of(entry.at(), opened.plusNanos(1))),
                                it)));
        // Earlier releases did not log the holders.
        members.putIfAbsent(opened, (int) session.seats().stream()
                .filter(it -> it.holder() != null || !it.attendancePeriods().isEmpty())
                .count());
        return members;
    }

    /** The entry lists each seat as its id and its holder's, which is "null" for a vacant seat. */
    private static Optional<Integer> filledSeats(HistoryEntry entry, Session session) {
        Map<String, @Nullable Object> data = entry.data();
        return data != null
                        && session.id().toString().equals(data.get("session"))
                        && data.get("holders") instanceof List<?> holders
                ? Optional.of((int) holders.stream()
                        .filter(it -> !String.valueOf(it).endsWith(" null"))
                        .count())
                : Optional.empty();
    }
}
