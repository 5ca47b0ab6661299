package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.finance.ledger.Movement;
import org.hito.platform.NameNormaliser;
import org.jspecify.annotations.Nullable;

/** The total of the receipts or expenses that have the same initiative, contribution, year, currency and budget line. */
record MovementSum(
        UUID initiative,
        @Nullable UUID contribution,
        @Nullable UUID project,
        Movement.Kind kind,
        int year,
        String currency,
        @Nullable String budgetLine,
        boolean cash,
        boolean refund,
        boolean additional,
        BigDecimal amount,
        int entries) {

    boolean ofProject() {
        return project != null;
    }

    /** Positive for receipts. */
    BigDecimal change() {
        return receipt() ? amount : amount.negate();
    }

    boolean receipt() {
        return kind == Movement.Kind.RECEIVED;
    }

    /** What names a budget line in the totals. */
    List<String> line() {
        return List.of(currency, NameNormaliser.of(Objects.toString(budgetLine, "")));
    }

    ContributionSum sum() {
        return receipt()
                ? new ContributionSum(BigDecimal.ZERO, amount, BigDecimal.ZERO)
                : new ContributionSum(BigDecimal.ZERO, BigDecimal.ZERO, amount);
    }
}
