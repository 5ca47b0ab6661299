package org.hito.council.rule;

/** How a tie is resolved when more options have equal votes than there are places left. */
public enum TieBreak {
    /** None of them is chosen; the body votes again. */
    NOBODY,
    /** The options marked on the chair's ballot win. */
    CHAIR
}
