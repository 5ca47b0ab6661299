package org.hito.audit;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.jspecify.annotations.Nullable;

/**
 * An alarm about a break in the audit log's hash chain or checkpoints. Alarms are stored permanently in the signed
 * checkpoints.
 *
 * @param stream the broken stream, or {@link #CHECKPOINTS}
 * @param seq the first invalid entry, or the changed checkpoint; 0 if there is none
 * @param at when it was found
 * @param noted whether the stream's externally noted heads were retained, so that a later verification can resolve the alarm
 * @param mended when it was resolved, or null while it is open
 * @param signedAfter all entries after this one must be signed for it to be resolved; null for an alarm about the
 *     checkpoints
 */
public record AuditLogAlarm(
        String stream,
        long seq,
        Flaw flaw,
        Instant at,
        boolean noted,
        @Nullable Instant mended,
        @Nullable Long signedAfter) {

    /** The stream name used for alarms about the checkpoints themselves. */
    public static final String CHECKPOINTS = "checkpoints";

    static AuditLogAlarm found(String stream, Problem problem, Instant at) {
        return new AuditLogAlarm(stream, problem.seq(), problem.flaw(), at, true, null, null);
    }

    AuditLogAlarm mended(Instant since) {
        return new AuditLogAlarm(stream, seq, flaw, at, noted, since, signedAfter);
    }

    AuditLogAlarm signedAfter(long last) {
        return new AuditLogAlarm(stream, seq, flaw, at, noted, mended, last);
    }

    /** Whether the alarm is still open. */
    public boolean stands() {
        return mended == null;
    }

    Problem problem() {
        return new Problem(seq, flaw);
    }

    /** Streams that are broken now. */
    static Set<String> broken(List<AuditLogAlarm> alarms) {
        return alarms.stream()
                .filter(AuditLogAlarm::stands)
                .map(AuditLogAlarm::stream)
                .collect(Collectors.toSet());
    }

    /** Whether both are the same open alarm. A problem that recurs after being resolved is a new alarm. */
    boolean same(AuditLogAlarm other) {
        return stands()
                && other.stands()
                && stream.equals(other.stream)
                && (flaw == other.flaw && seq == other.seq || !stream.equals(CHECKPOINTS));
    }
}
