package org.hito.finance.statement;

/**
 * The kinds of amount in a funder's issued statement that are later compared with the ledger. All other amounts are derived from them.
 */
public enum FigureKind {
    PLEDGED,
    OPENING_BALANCE,
    RECEIPT,
    EXPENSE,
    PROJECT_SHARE,
    OUTSTANDING,
    CLOSURE
}
