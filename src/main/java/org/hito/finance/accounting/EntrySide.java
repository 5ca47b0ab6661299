package org.hito.finance.accounting;

/** What the type cell of a row, or the column of its amount, says about the direction of the money. */
enum EntrySide {
    INCOME,
    EXPENSE,
    DEBIT,
    CREDIT
}
