package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;

/** The form data for recording a contribution. */
public record RecordContributionForm(
        String initiative,
        String project,
        String contributor,
        ContributionSource source,
        String form,
        @Nullable InKind inKind,
        @Nullable BigDecimal quantity,
        @Nullable String unit,
        @Nullable Valuation valuation,
        BigDecimal amount,
        String currency,
        @Nullable Boolean signed,
        @Nullable LocalDate due,
        String purpose,
        @Nullable List<String> evidence,
        @Nullable LocalDate pledgedOn,
        @Nullable Boolean applied,
        @Nullable LocalDate decisionDue,
        @Nullable String grounds) {

    /** The value of the project field for a contribution to the initiative itself. */
    public static final String NO_PROJECT = "INITIATIVE";

    @Nullable
    UUID projectId() {
        return Ids.find(project).orElse(null);
    }

    PledgeTerms by(UUID organisation) {
        return new PledgeTerms(
                organisation,
                source,
                inKind,
                inKind == null ? null : new InKindMeasure(quantity, unit, Objects.requireNonNull(valuation)),
                amount,
                currency,
                Boolean.TRUE.equals(signed) ? ContributionStatus.SIGNED : ContributionStatus.PROMISED,
                due,
                null,
                null,
                purpose.strip(),
                Objects.requireNonNullElse(evidence, List.of()),
                pledgedOn,
                null);
    }
}
