package org.hito.assurance.integrity.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.hito.assurance.integrity.Integrity;
import org.hito.audit.Difference;
import org.hito.audit.TrailVerifier;
import org.hito.audit.TrailVerifier.Flaw;
import org.hito.platform.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a stream.
 *
 * @param whole whether there are neither problems nor differences
 * @param problems which entries do not fit, and how
 * @param mended what did not fit once and was put back
 * @param differences records and process steps that differ from the entries; left out if there are none
 * @param stepsProvenSince when older process steps were first recorded; left out if there are none
 */
record VerdictJson(
        String stream,
        long entries,
        boolean whole,
        List<TrailVerifier.Problem> problems,
        List<Mended> mended,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Difference> differences,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable OffsetDateTime stepsProvenSince) {

    /**
     * @param found when it did not fit
     * @param mended when it was found to fit again
     */
    record Mended(long seq, Flaw flaw, OffsetDateTime found, @Nullable OffsetDateTime mended) {}

    static VerdictJson of(Integrity integrity, CommunityCalendar calendar) {
        TrailVerifier.Verdict chain = integrity.chain();
        Instant since = integrity.stepsProvenSince();
        return new VerdictJson(
                chain.stream(),
                chain.entries(),
                integrity.whole(),
                chain.problems(),
                chain.mended().stream()
                        .map(it -> new Mended(
                                it.seq(),
                                it.flaw(),
                                calendar.at(it.at()),
                                it.mended() == null ? null : calendar.at(it.mended())))
                        .toList(),
                integrity.differences().isEmpty() ? null : integrity.differences(),
                since == null ? null : calendar.at(since));
    }
}
