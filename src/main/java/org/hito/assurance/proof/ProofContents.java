package org.hito.assurance.proof;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.jspecify.annotations.Nullable;

/**
 * Everything that goes into a proof (a ZIP file that auditors verify offline), read from one database snapshot.
 *
 * @param records the stored values, each with its matching audit entry
 * @param since the time of each stream's first entry; nothing earlier is recorded
 * @param needed for each stream, the number of the last entry that a checkpoint must cover
 * @param excerpt null unless the proof is for a report
 */
record ProofContents(
        ProofScope scope,
        DisclosedEntries entries,
        List<AuditedValue> records,
        List<ProofDocument> papers,
        Map<String, Long> needed,
        Map<AuditStream, Instant> since,
        @Nullable Excerpt excerpt) {}
