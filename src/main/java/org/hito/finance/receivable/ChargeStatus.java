package org.hito.finance.receivable;

/** The current status of a charge. */
public enum ChargeStatus {
    OVERDUE,
    DUE,
    PAID,
    /** The unpaid rest is no longer expected. */
    WRITTEN_OFF
}
