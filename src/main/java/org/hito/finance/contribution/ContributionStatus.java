package org.hito.finance.contribution;

/** The status of a contribution. It is RECEIVED or SPENT only once the whole pledge is. */
public enum ContributionStatus {
    PROMISED,
    /** Promised in a letter or an agreement. */
    SIGNED,
    RECEIVED,
    SPENT,
    WITHDRAWN
}
