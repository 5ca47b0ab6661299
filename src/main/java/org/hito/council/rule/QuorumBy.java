package org.hito.council.rule;

/** Whether a quorum counts ballots or seats present; in a written vote both are the same. */
public enum QuorumBy {
    BALLOTS,
    PRESENCE
}
