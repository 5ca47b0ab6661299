package org.hito.audit;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Selects entries of one stream; null means no restriction.
 *
 * @param actors only entries by these users
 * @param event one event, or a whole category such as {@code task.}
 * @param from the start, inclusive
 * @param until the end, exclusive
 * @param without events to leave out
 */
public record HistoryQuery(
        AuditStream stream,
        @Nullable Set<UUID> actors,
        @Nullable String event,
        @Nullable Instant from,
        @Nullable Instant until,
        boolean newestFirst,
        Set<String> without) {

    public HistoryQuery(
            AuditStream stream,
            @Nullable Set<UUID> actors,
            @Nullable String event,
            @Nullable Instant from,
            @Nullable Instant until,
            boolean newestFirst) {
        this(stream, actors, event, from, until, newestFirst, Set.of());
    }

    public static HistoryQuery all(AuditStream stream) {
        return new HistoryQuery(stream, null, null, null, null, false);
    }
}
