package org.hito.finance.receivable;

/** Where an amount that a firm owes stands today. */
public enum ChargeStatus {
    OVERDUE,
    DUE,
    PAID,
    /** Nobody expects the rest any more. */
    WRITTEN_OFF
}
