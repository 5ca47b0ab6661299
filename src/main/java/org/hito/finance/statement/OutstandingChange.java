package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an issued statement gave as outstanding for a contribution, and what it would give now.
 *
 * @param statement the number of the issued statement
 * @param from the first day of that statement's period, or null
 */
public record OutstandingChange(
        int statement,
        @Nullable LocalDate from,
        LocalDate to,
        UUID initiative,
        UUID contribution,
        String purpose,
        String currency,
        BigDecimal before,
        BigDecimal now) {

    public static OutstandingChange of(StatementDifference it) {
        return new OutstandingChange(
                it.statement(),
                it.from(),
                it.to(),
                it.initiative(),
                it.contribution(),
                it.purpose(),
                it.currency(),
                it.before(),
                it.now());
    }

    public StatementDifference asDifference() {
        return new StatementDifference(
                statement,
                from,
                to,
                initiative,
                contribution,
                purpose,
                FigureKind.OUTSTANDING,
                null,
                null,
                currency,
                before,
                now);
    }
}
