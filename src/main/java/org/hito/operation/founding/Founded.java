package org.hito.operation.founding;

/**
 * The structures that an initiative sets up from its phase III design: the advisory council, the director's appointment and
 * working groups.
 */
public enum Founded {
    /** The advisory council with its nine members. */
    ADVISERS,
    /** The director's appointment, with its profile and term. */
    DIRECTION,
    GROUPS
}
