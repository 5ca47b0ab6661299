package org.hito.council.rule;

/** Who may waive a condition, or extend it a second time. */
public enum WaivedBy {
    /** The chair alone, giving a reason. */
    CHAIR,
    /** The body, by a vote of its own. */
    BODY
}
