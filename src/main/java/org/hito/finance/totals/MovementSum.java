package org.hito.finance.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;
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

    /** The cash of a contribution that left at its initiative's closure. It is no movement, and so has no entries. */
    static MovementSum settlement(Contribution of, LocalDate day, BigDecimal amount) {
        return new MovementSum(
                of.initiative(),
                of.id(),
                of.project(),
                Movement.Kind.SPENT,
                day.getYear(),
                of.currency(),
                null,
                true,
                false,
                false,
                amount,
                0);
    }

    boolean settlement() {
        return entries == 0;
    }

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
