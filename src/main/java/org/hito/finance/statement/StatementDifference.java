package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An amount of an issued statement that has changed since the funder was last informed of it. Issued statements store these as JSON,
 * so the component names are permanent.
 *
 * @param statement the number of the issued statement
 * @param from the first day of that statement's period, or null
 * @param day null, like the concept, for a figure that is no line
 * @param before zero for a line that is new
 * @param now zero for a line that is gone
 */
public record StatementDifference(
        int statement,
        @Nullable LocalDate from,
        LocalDate to,
        UUID initiative,
        UUID contribution,
        String purpose,
        FigureKind kind,
        @Nullable LocalDate day,
        @Nullable String concept,
        String currency,
        BigDecimal before,
        BigDecimal now) {

    /** What the funder knows once it has read this difference. */
    StatementFigure figure() {
        return new StatementFigure(
                new StatementFigure.Key(contribution, kind, currency, day, concept), initiative, purpose, now);
    }
}
