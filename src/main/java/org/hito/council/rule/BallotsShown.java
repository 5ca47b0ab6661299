package org.hito.council.rule;

/** When the ballots of an open round become visible. After the closing, all non-secret ballots are visible. */
public enum BallotsShown {
    /** Each ballot as soon as it is cast. */
    AT_ONCE,
    /** The count and the possible outcomes at once; who voted what at the closing. */
    COUNT_AT_ONCE,
    /** Until the closing, only who has voted; not even the count. */
    AT_CLOSING
}
