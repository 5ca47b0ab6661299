package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.Hidden;

/**
 * The kinds of amount in a funder's issued statement that are later compared with the ledger. All other amounts are derived from them.
 */
public enum FigureKind {
    PLEDGED,
    OPENING_BALANCE,
    RECEIPT,
    EXPENSE,
    PROJECT_SHARE,
    /** The API gives these as {@link OutstandingChange}, because released clients know only the other kinds. */
    @Hidden
    OUTSTANDING
}
