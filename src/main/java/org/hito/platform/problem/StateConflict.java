package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown if the state has changed since the caller read it (HTTP 409). */
public class StateConflict extends ProblemException {

    private final boolean slip;

    public StateConflict(String messageKey, Object... args) {
        this(false, messageKey, args);
    }

    private StateConflict(boolean slip, String messageKey, Object... args) {
        super(messageKey, args);
        this.slip = slip;
    }

    /**
     * A conflict that is not logged as a rejection: the change was already made, a date is impossible, or two users wrote at
     * the same time.
     */
    public static StateConflict harmless(String messageKey, Object... args) {
        return new StateConflict(true, messageKey, args);
    }

    @Override
    public boolean countsAsRejection() {
        return !slip;
    }

    @Override
    public String type() {
        return "state-moved";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }
}
