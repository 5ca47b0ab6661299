package org.hito.finance.accounting;

import org.hito.finance.ledger.EntryOrigins;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * A successfully parsed receipt or expense from an imported accounting file. A reversal has a negative amount.
 *
 * @param namedFunder the funder of its contribution if the row itself names it, and otherwise empty
 * @param action the name of a plan action, or empty
 * @param category null unless it is a project's shared expense
 * @param doubt the open question that keeps it from being recorded, or null
 */
record AccountingRow(
        int number,
        EntryValues values,
        String namedFunder,
        @Nullable ExpenseCategory category,
        String action,
        EntryOrigins.Origin origin,
        RowDecision decision,
        @Nullable Question doubt) {}
