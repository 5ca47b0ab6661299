package org.hito.audit;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.ActingUser;
import org.jspecify.annotations.Nullable;

/**
 * An audit entry as read from the database.
 *
 * @param hash hex
 * @param data the logged values, or null if they have been erased
 */
public record HistoryEntry(
        String stream,
        long seq,
        Instant at,
        ActingUser.Kind actorKind,
        @Nullable UUID actor,
        String event,
        @Nullable String reference,
        Map<String, String> evidence,
        @Nullable Map<String, @Nullable Object> data,
        String hash) {

    /** A copy with other data, for a user who may not read all of it or who sees it in another entry. */
    public HistoryEntry with(Map<String, @Nullable Object> others) {
        return new HistoryEntry(stream, seq, at, actorKind, actor, event, reference, evidence, others, hash);
    }

    /** A logged value as text. Empty if it is absent or erased. */
    public String text(String key) {
        return data == null ? "" : Objects.toString(data.get(key), "");
    }
}
