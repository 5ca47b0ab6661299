package org.hito.project.register;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A project as a row or card in a list.
 *
 * @param initiative the initiative's id
 * @param budget in Colombian pesos
 * @param macro whether the promoter council decides on it at G2
 */
public record ProjectSummary(
        UUID id,
        String reference,
        String name,
        UUID initiative,
        String initiativeName,
        ProjectKind kind,
        ProjectStage stage,
        Gate gate,
        ProjectStatus status,
        Money budget,
        boolean macro,
        @Nullable LocalDate heldUntil,
        Instant proposedAt) {

    ProjectSummary withSpent(BigDecimal spent) {
        return new ProjectSummary(
                id,
                reference,
                name,
                initiative,
                initiativeName,
                kind,
                stage,
                gate,
                status,
                new Money(budget.total(), budget.released(), spent),
                macro,
                heldUntil,
                proposedAt);
    }

    /** A project's total budget, the amount released by gates, and the amount spent. */
    public record Money(BigDecimal total, BigDecimal released, BigDecimal spent) {

        /** The amount that may still be spent, unless it is frozen. */
        public BigDecimal left() {
            return released.subtract(spent);
        }
    }
}
