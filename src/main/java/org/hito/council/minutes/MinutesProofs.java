package org.hito.council.minutes;

import java.util.Arrays;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Where the trail keeps minutes, for whoever wants to check them. */
@Component
class MinutesProofs {

    private final History history;
    private final Checkpoints checkpoints;

    MinutesProofs(History history, Checkpoints checkpoints) {
        this.history = history;
        this.checkpoints = checkpoints;
    }

    /** Hash of the entry that holds the digest of the text; null within the transaction that writes it. */
    @Nullable
    String entryHash(Minutes minutes) {
        AuditStream stream = AuditStream.body(minutes.body());
        return Arrays.stream(RewordMinutes.Change.values())
                .flatMap(it -> history.find(stream, it.event(), "digest", minutes.digest()).stream())
                .findFirst()
                .or(() -> history.find(
                        stream, MinutesTrail.DRAFTED, "minutes", minutes.id().toString()))
                .map(HistoryEntry::hash)
                .orElse(null);
    }

    /** A signed checkpoint that names the history in which these minutes are on record, in words that can be compared. */
    String checkpoint(Minutes minutes) {
        Checkpoints.Checkpoint made = checkpoints.naming(AuditStream.body(minutes.body()));
        return "%d · %s · %s".formatted(made.number(), made.at(), made.hash());
    }
}
