package org.hito.project.register;

import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/**
 * The amount of a project's budget for one stage or execution cycle. The decision to start that stage or cycle releases
 * it for spending.
 *
 * @param label what it pays for, if several parts have the same purpose
 * @param releasedAt null until a gate releases it
 */
@Table("project_part")
public record BudgetPart(
        Purpose purpose,
        @Nullable String label,
        BigDecimal amount,
        @Nullable Instant releasedAt) {

    /** The stage that a part pays for. */
    public enum Purpose {
        SCREENING,
        FORMULATION,
        EXECUTION,
        CLOSING
    }

    public static BudgetPart planned(Purpose purpose, @Nullable String label, BigDecimal amount) {
        return new BudgetPart(purpose, label, amount, null);
    }

    public boolean released() {
        return releasedAt != null;
    }

    BudgetPart releasedAt(Instant at) {
        return new BudgetPart(purpose, label, amount, at);
    }
}
