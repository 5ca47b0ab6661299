package org.hito.creation.step.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.organisation.register.CommitmentKind;
import org.jspecify.annotations.Nullable;

/** The form that records participants' commitments and the bottlenecks that they report. */
record RecordCommitmentsForm(
        List<Row> commitments,
        @Nullable List<Bottleneck> bottlenecks,
        @Nullable String firmCommitment,
        @Nullable List<String> evidence) {

    record Row(
            String actor,
            CommitmentKind kindOfCommitment,
            String description,
            @Nullable BigDecimal hoursPerMonth,
            @Nullable BigDecimal amount,
            @Nullable String currency,
            String signatory,
            LocalDate until,
            @Nullable List<String> evidence) {}

    record Bottleneck(
            String bottleneck, String reportedBy, @Nullable String area) {}
}
