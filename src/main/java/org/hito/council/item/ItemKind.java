package org.hito.council.item;

/** The kind of matter that a body decides. */
public enum ItemKind {
    MILESTONE,
    PROJECT,
    STRATEGIC,
    /** The annual plan or report of an operating initiative. */
    YEAR,
    /** A motion to waive or extend a condition that the body set. */
    CONDITION
}
