package org.hito.firms.commitment;

/** Whether an organisation fulfilled its commitment. */
public enum CommitmentFulfilment {
    YES(CommitmentStatus.KEPT),
    PARTLY(CommitmentStatus.PARTLY_KEPT),
    NO(CommitmentStatus.NOT_KEPT);

    final CommitmentStatus standing;

    CommitmentFulfilment(CommitmentStatus standing) {
        this.standing = standing;
    }
}
