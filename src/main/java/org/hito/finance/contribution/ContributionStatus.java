package org.hito.finance.contribution;

/**
 * The status of a contribution. It is RECEIVED or SPENT only when the whole pledged amount has been received or spent.
 */
public enum ContributionStatus {
    PROMISED,
    /** Promised in a letter or an agreement. */
    SIGNED,
    RECEIVED,
    SPENT,
    WITHDRAWN,
    /** Only applied for. It is no pledge until it is awarded. */
    APPLIED,
    /** An application that its funder has turned down. */
    REFUSED
}
