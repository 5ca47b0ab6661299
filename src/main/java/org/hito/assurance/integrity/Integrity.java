package org.hito.assurance.integrity;

import java.time.Instant;
import java.util.List;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.Difference;
import org.jspecify.annotations.Nullable;

/**
 * The result of an integrity check of one audit stream and of the records that it describes.
 *
 * @param chain whether the entries are as they were written
 * @param differences records and process steps that differ from the entries
 * @param stepsProvenSince when older process steps were first recorded, or null if there are none
 */
public record Integrity(
        Verdict chain,
        List<Difference> differences,
        @Nullable Instant stepsProvenSince) {

    public boolean whole() {
        return chain.whole() && differences.isEmpty();
    }
}
