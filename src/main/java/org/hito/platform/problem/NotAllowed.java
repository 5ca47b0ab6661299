package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown if the caller can see the object but may not perform the action (HTTP 403). */
public class NotAllowed extends ProblemException {

    public NotAllowed(String messageKey, Object... args) {
        super(messageKey, args);
    }

    @Override
    public String type() {
        return "not-allowed";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.FORBIDDEN;
    }
}
