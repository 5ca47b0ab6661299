package org.hito.creation.step.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.jspecify.annotations.Nullable;

/** The form that records the cash and in-kind resources with which the initiative will run and continue. */
record SecureResourcesForm(
        @Nullable List<Cash> cash,
        @Nullable List<InKind> inKind,
        BigDecimal yearlyBudget,
        BigDecimal yearsCovered,
        @Nullable String resourcesSufficient,
        @Nullable String membershipFees,
        @Nullable String continuityPlan,
        @Nullable List<String> evidence) {

    record Cash(
            String contributor,
            ContributionSource source,
            BigDecimal amount,
            String currency,
            ContributionStatus status,
            @Nullable LocalDate decisionDue,
            @Nullable LocalDate from,
            LocalDate until,
            String purpose) {}

    record InKind(
            String contributor,
            ContributionSource source,
            org.hito.finance.contribution.InKind kind,
            BigDecimal estimatedValue,
            String description,
            ContributionStatus status,
            LocalDate until) {}
}
