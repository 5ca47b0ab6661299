package org.hito.platform.idempotency;

import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/**
 * Thrown if an earlier request with the same idempotency key prevents this one from running. The problem type tells a client
 * whether to retry.
 */
final class IdempotencyConflict extends ProblemException {

    private final String type;

    private IdempotencyConflict(String type, String messageKey) {
        super(messageKey);
        this.type = type;
    }

    /** The key belongs to another request, so a retry never succeeds. */
    static IdempotencyConflict keyReused(IdempotentRequest request) {
        return new IdempotencyConflict(
                "idempotency-key-reused", request.page ? "problem.form-already-sent" : "problem.idempotency-key-used");
    }

    /** The first request has not ended, so a later retry gets its response. */
    static IdempotencyConflict stillRunning() {
        return new IdempotencyConflict("request-in-progress", "problem.request-still-running");
    }

    /** The first request took effect, but its response is not available. */
    static IdempotencyConflict alreadyApplied() {
        return new IdempotencyConflict("already-applied", "problem.already-applied");
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }
}
