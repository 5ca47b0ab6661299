package org.hito.assurance.integrity.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.hito.assurance.integrity.Integrity;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.Difference;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying an audit stream.
 *
 * @param whole whether there are neither problems nor differences
 * @param problems the entries that failed verification, and why
 * @param mended entries that failed earlier and have been restored
 * @param differences records and process steps that differ from the entries; omitted if there are none
 * @param stepsProvenSince when older process steps were first recorded; omitted if there are none
 */
record VerdictJson(
        String stream,
        long entries,
        boolean whole,
        List<AuditLogVerifier.Problem> problems,
        List<ResolvedProblem> mended,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Difference> differences,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable OffsetDateTime stepsProvenSince) {

    /**
     * @param found when the entry failed verification
     * @param mended when it passed again
     */
    @Schema(name = "Mended")
    record ResolvedProblem(
            long seq,
            Flaw flaw,
            OffsetDateTime found,
            @Nullable OffsetDateTime mended) {}

    static VerdictJson of(Integrity integrity, CommunityCalendar calendar) {
        AuditLogVerifier.Verdict chain = integrity.chain();
        Instant since = integrity.stepsProvenSince();
        return new VerdictJson(
                chain.stream(),
                chain.entries(),
                integrity.whole(),
                chain.problems(),
                chain.mended().stream()
                        .map(it -> new ResolvedProblem(
                                it.seq(),
                                it.flaw(),
                                calendar.at(it.at()),
                                it.mended() == null ? null : calendar.at(it.mended())))
                        .toList(),
                integrity.differences().isEmpty() ? null : integrity.differences(),
                since == null ? null : calendar.at(since));
    }
}
