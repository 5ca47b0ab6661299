package org.hito.project.portfolio;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.project.register.Gate;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary.Money;
import org.jspecify.annotations.Nullable;

/**
 * A project in the list or on the board, as far as the current user may read it. Amounts are in pesos.
 *
 * @param trial whether its initiative is only a trial
 * @param details null if the user reads only its shared summary
 * @param funding null, like the score, if the user reads only what was submitted to their council
 */
public record PortfolioRow(
        UUID id,
        String name,
        UUID initiative,
        String initiativeName,
        boolean trial,
        ProjectKind kind,
        ProjectStage stage,
        ProjectStatus status,
        BigDecimal budget,
        boolean shared,
        @Nullable Details details,
        @Nullable Funding funding,
        @Nullable Integer score,
        @Nullable Gate scoreGate) {

    public record Details(
            String reference,
            Gate gate,
            String path,
            BigDecimal released,
            BigDecimal spent,
            @Nullable LocalDate heldUntil,
            Instant proposedAt) {}

    /** {@link SharedSummary} defines the amounts. */
    public record Funding(BigDecimal pledged, BigDecimal applied, BigDecimal toFinance) {}

    /** Only for a row with details. */
    public Money money() {
        Details known = Objects.requireNonNull(details);
        return new Money(budget, known.released(), known.spent());
    }

    public String page() {
        return "/projects/" + id + (details == null ? "/summary" : "");
    }
}
