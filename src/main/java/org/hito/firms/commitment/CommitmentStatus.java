package org.hito.firms.commitment;

/** The current status of a commitment. */
public enum CommitmentStatus {
    /** Its end date has not passed, or it has none. */
    RUNNING,
    /** Its end date has passed, and no result is recorded. */
    TO_TELL,
    KEPT,
    PARTLY_KEPT,
    NOT_KEPT
}
