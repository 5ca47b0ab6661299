package org.hito.council.minutes.pdf;

import java.util.Arrays;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.RewordMinutes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Finds the data with which a reader can verify that minutes are unchanged: the audit entry that contains the hash of
 * their text, and a signed checkpoint (a snapshot of the audit log's hashes).
 */
@Component
public class MinutesProofs {

    private final History history;
    private final Checkpoints checkpoints;

    MinutesProofs(History history, Checkpoints checkpoints) {
        this.history = history;
        this.checkpoints = checkpoints;
    }

    /** Returns the hash of the audit entry that contains the digest of the text; null within the transaction that writes it. */
    public @Nullable String entryHash(Minutes minutes) {
        AuditStream stream = AuditStream.body(minutes.body());
        return Arrays.stream(RewordMinutes.Change.values())
                .flatMap(it -> history.find(stream, it.event(), "digest", minutes.digest()).stream())
                .findFirst()
                .or(() -> history.find(
                        stream,
                        CouncilAuditEvents.MINUTES_DRAFTED,
                        "minutes",
                        minutes.id().toString()))
                .map(HistoryEntry::hash)
                .orElse(null);
    }

    /**
     * Returns the number, time and hash of a signed checkpoint that covers the body's audit stream, as text that a reader
     * can compare.
     */
    String checkpoint(Minutes minutes) {
        Checkpoints.Checkpoint made = checkpoints.naming(AuditStream.body(minutes.body()));
        return "%d · %s · %s".formatted(made.number(), made.at(), made.hash());
    }
}
