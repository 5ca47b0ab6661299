package org.hito.firms.need;

/** What a firm says of the answer that it was given. */
public enum Contentment {
    CONTENT,
    PARTLY,
    DISCONTENT,
    /** It was offered something and did not take it. */
    NOT_TAKEN
}
