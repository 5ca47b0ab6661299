package org.hito.firms.commitment;

/** Whether somebody did what they had committed to. */
public enum Kept {
    YES(CommitmentStanding.KEPT),
    PARTLY(CommitmentStanding.PARTLY_KEPT),
    NO(CommitmentStanding.NOT_KEPT);

    final CommitmentStanding standing;

    Kept(CommitmentStanding standing) {
        this.standing = standing;
    }
}
