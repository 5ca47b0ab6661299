package org.hito.council.session;

/** What the secretary can record for a seat. Unlike {@link AttendanceMode}, it says whether a substitute is online. */
public enum AttendanceChoice {
    IN_PERSON(AttendanceMode.IN_PERSON),
    REMOTE(AttendanceMode.REMOTE),
    SUBSTITUTE(AttendanceMode.SUBSTITUTE),
    SUBSTITUTE_REMOTE(AttendanceMode.SUBSTITUTE),
    ABSENT(AttendanceMode.ABSENT);

    private final AttendanceMode mode;

    AttendanceChoice(AttendanceMode mode) {
        this.mode = mode;
    }

    public static AttendanceChoice of(AttendanceMode mode, boolean remote) {
        return mode == AttendanceMode.SUBSTITUTE && remote ? SUBSTITUTE_REMOTE : valueOf(mode.name());
    }

    public AttendanceMode mode() {
        return mode;
    }

    public boolean bySubstitute() {
        return mode == AttendanceMode.SUBSTITUTE;
    }
}
