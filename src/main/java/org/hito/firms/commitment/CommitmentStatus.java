package org.hito.firms.commitment;

/** The status of an organisation's commitment to an initiative: running, awaiting a result, or how far it was kept. */
public enum CommitmentStatus {
    /** Its end date has not passed, or it has none. */
    RUNNING,
    /** Its end date has passed, and no result is recorded. */
    TO_TELL,
    KEPT,
    PARTLY_KEPT,
    NOT_KEPT
}
