package org.hito.council.session;

public enum SessionStatus {
    CONVENED,
    OPEN,
    CLOSED,
    CANCELLED;

    /** Whether the session is upcoming or in progress. */
    public boolean upcomingOrRunning() {
        return this == CONVENED || this == OPEN;
    }
}
