package org.hito.council.round;

/** The reason why a council vote ended. */
public enum EndedBy {
    SETTLED,
    DEADLINE,
    CHAIR,
    NOBODY_LEFT,
    ADJOURNED,
    WITHDRAWN,
    /** Counted at the session that voted on it. */
    SESSION,
    /** Approved by consent. */
    CONSENT,
    /** Everyone present at the session has voted. */
    ALL_PRESENT_VOTED
}
