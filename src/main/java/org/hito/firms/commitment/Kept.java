package org.hito.firms.commitment;

/** Whether an organisation fulfilled its commitment. */
public enum Kept {
    YES(CommitmentStanding.KEPT),
    PARTLY(CommitmentStanding.PARTLY_KEPT),
    NO(CommitmentStanding.NOT_KEPT);

    final CommitmentStanding standing;

    Kept(CommitmentStanding standing) {
        this.standing = standing;
    }
}
