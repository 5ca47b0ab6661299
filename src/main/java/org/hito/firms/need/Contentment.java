package org.hito.firms.need;

/** How satisfied a firm is with the response to its need, or with a firm event. */
public enum Contentment {
    CONTENT,
    PARTLY,
    DISCONTENT,
    /** The firm did not take up the offer. */
    NOT_TAKEN
}
