package org.hito.operation.year.budget;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An action that differs from the approved plan.
 *
 * @param approved its approved cost; zero if it was added or had none
 * @param current its cost now; zero if it was dropped or has none
 * @param grounds the last reason given for it, or null
 */
public record PlanChange(
        UUID action,
        String name,
        Kind kind,
        BigDecimal approved,
        BigDecimal current,
        @Nullable String grounds) {

    @Schema(name = "PlanChangeKind")
    public enum Kind {
        ADDED,
        COST,
        DROPPED
    }

    public PlanChange withReason(@Nullable String reason) {
        return new PlanChange(action, name, kind, approved, current, reason);
    }
}
