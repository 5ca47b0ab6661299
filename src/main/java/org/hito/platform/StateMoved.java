package org.hito.platform;

import org.springframework.http.HttpStatus;

/** Thrown if the state has changed since the caller read it (HTTP 409). */
public class StateMoved extends ProblemException {

    private final boolean slip;

    public StateMoved(String messageKey, Object... args) {
        this(false, messageKey, args);
    }

    private StateMoved(boolean slip, String messageKey, Object... args) {
        super(messageKey, args);
        this.slip = slip;
    }

    /**
     * A conflict that is not logged as a rejection: the change was already made, a date is impossible, or two users wrote at
     * the same time.
     */
    public static StateMoved slip(String messageKey, Object... args) {
        return new StateMoved(true, messageKey, args);
    }

    @Override
    public boolean refuses() {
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
