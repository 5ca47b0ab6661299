package org.hito.finance.statement;

public enum LineKind {
    RECEIPT,
    EXPENSE,
    PROJECT_SHARE,
    /** Cash that was returned or handed over when its initiative closed. No entry of the ledger has it. */
    CLOSURE
}
