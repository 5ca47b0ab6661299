package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown when a request has waited too long for its turn (HTTP 503). Nothing was changed, and it can be sent again. */
public final class Busy extends ProblemException {

    public static final int RETRY_AFTER_SECONDS = 30;

    public Busy(String messageKey) {
        super(messageKey);
    }

    @Override
    public String type() {
        return "unavailable";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.SERVICE_UNAVAILABLE;
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }
}
