package org.hito.operation.year.budget;

/** Whether the changes to an approved plan need the council. */
public enum AmendmentStatus {
    /** The plan costs what was approved, action by action. */
    NONE,
    WITHIN_TOLERANCE,
    NEEDED,
    /** The council has an amendment before it. */
    SUBMITTED
}
