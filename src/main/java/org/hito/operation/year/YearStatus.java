package org.hito.operation.year;

/** The status of an operating year. */
public enum YearStatus {
    /** Until the promoter council has approved its plan. */
    PLANNING,
    APPROVED,
    /** Its report is submitted to the council. */
    REPORTED,
    CLOSED
}
