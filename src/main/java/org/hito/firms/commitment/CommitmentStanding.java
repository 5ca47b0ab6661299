package org.hito.firms.commitment;

/** Where a commitment stands today. */
public enum CommitmentStanding {
    /** Its day has not come, or it has none. */
    RUNNING,
    /** Its day has passed, and nobody has said what became of it. */
    TO_TELL,
    KEPT,
    PARTLY_KEPT,
    NOT_KEPT
}
