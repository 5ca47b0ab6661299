package org.hito.council.round;

/** The reason why a council member is recused (excluded) from a vote. */
public enum RecusalKind {
    /** Declared by the seat's holder, who may then no longer read the matter's documents. */
    DECLARED,
    /** Claimed by another member and upheld by the chair; it also hides the documents. */
    CLAIMED,
    /** The holder submitted the matter, worked on its project or directs the initiative, and never votes on it. */
    OWN_ITEM
}
