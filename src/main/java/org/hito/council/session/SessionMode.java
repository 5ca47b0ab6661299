package org.hito.council.session;

/** Whether a session is held in person, online or both. */
public enum SessionMode {
    IN_PERSON,
    REMOTE,
    MIXED;

    /** The default attendance mode. */
    public AttendanceMode attended() {
        return this == REMOTE ? AttendanceMode.REMOTE : AttendanceMode.IN_PERSON;
    }
}
