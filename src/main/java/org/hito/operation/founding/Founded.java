package org.hito.operation.founding;

/** The structures that are founded from the phase III design. */
public enum Founded {
    /** The advisory council with its nine members (Q31). */
    ADVISERS,
    /** The director's appointment, with its profile and term (Q29). */
    DIRECTION,
    GROUPS
}
