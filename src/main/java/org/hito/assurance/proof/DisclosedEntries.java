package org.hito.assurance.proof;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.hito.audit.AuditStream;

/** The audit entries whose values are included in a proof (a ZIP file that auditors verify offline). */
final class DisclosedEntries {

    private final Map<AuditStream, BitSet> chosen = new HashMap<>();

    void add(AuditStream stream, long entry) {
        chosen.computeIfAbsent(stream, it -> new BitSet()).set(Math.toIntExact(entry));
    }

    boolean has(AuditStream stream, long entry) {
        return chosen.getOrDefault(stream, new BitSet()).get(Math.toIntExact(entry));
    }

    /** The number of the stream's last disclosed entry, or 0. */
    long last(AuditStream stream) {
        return Math.max(0, chosen.getOrDefault(stream, new BitSet()).length() - 1);
    }
}
