package org.hito.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.hito.audit.CheckpointFiles.Reading;
import org.hito.audit.Checkpoints.Signer;
import org.hito.audit.commit.CommitCheck;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tracks the signed batches of audit entries (commits) that were appended since the last checkpoint, and the Hito instances
 * that signed them.
 */
final class CommitsSinceCheckpoint {

    private final ToLongFunction<String> proved;
    private final List<Signer> before;
    private final CommitCheck check;

    CommitsSinceCheckpoint(JdbcTemplate jdbc, Reading reading) {
        this.proved = reading.proved();
        this.before = reading.signers();
        this.check = new CommitCheck(jdbc, proved);
    }

    CommitCheck check() {
        return check;
    }

    /**
     * Adds to an alarm the position after which all entries must be signed for the stream to be valid again. If commits were
     * not signed until now, existing entries need no signature.
     *
     * @param lastSeq the number of the last entry that exists or was noted
     */
    AuditLogAlarm withSignedAfter(AuditLogAlarm alarm, long lastSeq) {
        return !alarm.stands() || alarm.signedAfter() != null || alarm.stream().equals(AuditLogAlarm.CHECKPOINTS)
                ? alarm
                : alarm.signedAfter(Math.min(proved.applyAsLong(alarm.stream()), lastSeq));
    }

    /** All signers seen so far. */
    List<Signer> signers(Instant now) {
        List<Signer> met = new ArrayList<>(before);
        check.signers().forEach((key, commit) -> {
            if (before.stream().noneMatch(it -> it.publicKey().equals(key))) {
                met.add(new Signer(key, now, commit.stream(), commit.first()));
            }
        });
        return List.copyOf(met);
    }

    /** Whether there is a signer that no checkpoint lists yet. */
    boolean hasNewSigners() {
        return signers(Instant.EPOCH).size() > before.size();
    }
}
