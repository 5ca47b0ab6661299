package org.hito.finance.accounting;

import java.math.BigDecimal;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * A successfully parsed receipt or expense from an imported accounting file. A reversal has a negative amount.
 *
 * @param action the name of a plan action, or empty
 * @param category null unless it is a project's shared expense
 * @param doubt the open question that keeps it from being recorded, or null
 */
record AccountingRow(
        int number,
        EntryValues values,
        Funder funder,
        @Nullable ExpenseCategory category,
        String action,
        @Nullable BigDecimal pesoValue,
        EntryOrigins.Origin origin,
        RowDecision decision,
        @Nullable Question doubt) {

    /**
     * @param name that of the row's contribution; empty for a shared expense
     * @param named whether the row itself names it, and not only an answer
     */
    record Funder(String name, boolean named) {}

    boolean isOfFunderOf(Reconciliation.Recorded entry) {
        return !funder.name().isEmpty() && funder.name().equals(entry.funder());
    }
}
