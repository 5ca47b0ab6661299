package org.hito.finance.accounting;

/**
 * Whether a row of an imported accounting file is marked as income, expense, debit or credit, by its type cell or by the
 * column of its amount.
 */
enum EntrySide {
    INCOME,
    EXPENSE,
    DEBIT,
    CREDIT
}
