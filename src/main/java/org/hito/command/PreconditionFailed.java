package org.hito.command;

import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown when the {@code If-Match} header does not name the record's current version. It results in HTTP 412. */
final class PreconditionFailed extends ProblemException {

    PreconditionFailed() {
        super("problem.precondition-failed");
    }

    @Override
    public String type() {
        return "precondition-failed";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.PRECONDITION_FAILED;
    }
}
