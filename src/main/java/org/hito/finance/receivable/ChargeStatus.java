package org.hito.finance.receivable;

/** The payment status of the amount that a firm was charged for a service. */
public enum ChargeStatus {
    OVERDUE,
    DUE,
    PAID,
    /** The unpaid rest is no longer expected. */
    WRITTEN_OFF
}
