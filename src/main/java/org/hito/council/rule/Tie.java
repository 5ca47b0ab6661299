package org.hito.council.rule;

/** What happens where more options have equal votes than there are places left. */
public enum Tie {
    /** None of them is chosen; the body votes again. */
    NOBODY,
    /** Those are chosen that the ballot of the chair marks. */
    CHAIR
}
