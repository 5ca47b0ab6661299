package org.hito.platform.idempotency;

import org.hito.platform.ProblemException;
import org.springframework.http.HttpStatus;

/** The first request with this key took effect, but its response is not available. */
class AlreadyApplied extends ProblemException {

    AlreadyApplied() {
        super("problem.already-applied");
    }

    @Override
    public String type() {
        return "already-applied";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public boolean refuses() {
        return false;
    }
}
