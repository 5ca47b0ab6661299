package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown if an object does not exist or is not visible to the caller (HTTP 404). The two cases look the same. */
public class NotFound extends ProblemException {

    public NotFound(String messageKey, Object... args) {
        super(messageKey, args);
    }

    @Override
    public String type() {
        return "not-found";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.NOT_FOUND;
    }
}
