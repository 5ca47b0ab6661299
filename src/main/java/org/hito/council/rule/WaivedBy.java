package org.hito.council.rule;

/** Who may waive a condition that a council attached to an approval, or extend its deadline a second time. */
public enum WaivedBy {
    /** The chair alone, giving a reason. */
    CHAIR,
    /** The body, by a vote of its own. */
    BODY
}
