package org.hito.initiative;

/**
 * The status of a milestone: the end of a creation phase, which a council must approve. HELD means that the council has
 * adjourned its vote.
 */
public enum MilestoneStatus {
    PENDING,
    SUBMITTED,
    APPROVED,
    APPROVED_WITH_CONDITIONS,
    RETURNED,
    HELD,
    REJECTED;

    /** Whether the phase's work can still change, because it is not with the council. */
    public boolean open() {
        return this == PENDING || this == RETURNED;
    }

    public boolean approved() {
        return this == APPROVED || this == APPROVED_WITH_CONDITIONS;
    }
}
