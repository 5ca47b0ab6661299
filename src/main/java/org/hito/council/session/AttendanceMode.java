package org.hito.council.session;

/** How a seat attends a session. */
public enum AttendanceMode {
    IN_PERSON,
    REMOTE,
    /** A substitute attends for the seat's holder, if the body's rule allows it. */
    SUBSTITUTE,
    ABSENT
}
