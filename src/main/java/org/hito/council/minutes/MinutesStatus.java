package org.hito.council.minutes;

/** State of minutes; it only moves forward. */
public enum MinutesStatus {
    DRAFT,
    /** Approved as accurate by the chair. */
    APPROVED,
    /** Signed by the chair and the secretary; the minutes can no longer change. */
    SIGNED
}
