package org.hito.finance.statement;

public enum LineKind {
    RECEIPT,
    EXPENSE,
    PROJECT_SHARE
}
