package org.hito.firms.need;

/** A firm's rating of the answer to its need, or of a firm event. */
public enum Contentment {
    CONTENT,
    PARTLY,
    DISCONTENT,
    /** The firm did not take up the offer. */
    NOT_TAKEN
}
