package org.hito.finance.statement;

/** The amounts of an issued statement that are compared with the ledger. All others follow from them. */
public enum FigureKind {
    PLEDGED,
    OPENING_BALANCE,
    RECEIPT,
    EXPENSE,
    PROJECT_SHARE
}
