package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.UUID;
import org.hito.finance.ledger.Movement;
import org.jspecify.annotations.Nullable;

/** The sum of the entries that agree in all other components. */
record MovementSum(
        UUID initiative,
        @Nullable UUID contribution,
        boolean ofProject,
        Movement.Kind kind,
        int year,
        String currency,
        @Nullable String budgetLine,
        BigDecimal amount) {

    boolean receipt() {
        return kind == Movement.Kind.RECEIVED;
    }

    Sum sum() {
        return receipt()
                ? new Sum(BigDecimal.ZERO, amount, BigDecimal.ZERO)
                : new Sum(BigDecimal.ZERO, BigDecimal.ZERO, amount);
    }
}
