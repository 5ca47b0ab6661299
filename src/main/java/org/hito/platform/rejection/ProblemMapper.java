package org.hito.platform.rejection;

import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.multipart.MaxUploadSizeExceededException;
import org.springframework.web.multipart.MultipartException;

/** Maps exceptions to the problems reported to the client. An unknown exception is an internal server error. */
final class ProblemMapper {

    /** Engine exceptions are matched by name, because engine types must stay in the engine's own modules. */
    private static final Map<String, String> OF_ENGINE = Map.of(
            "org.camunda.bpm.engine.OptimisticLockingException", "state-moved",
            "org.camunda.bpm.engine.SuspendedEntityInteractionException", "state-moved");

    /** SQL states of class 22 indicate a value that the database cannot store, such as a NUL character in a text. */
    private static final String DATA_EXCEPTION = "22";

    private static final String DEADLOCK = "40P01";

    private static final HttpHeaders RETRY_SOON = new HttpHeaders();

    static {
        RETRY_SOON.set(HttpHeaders.RETRY_AFTER, "5");
    }

    private ProblemMapper() {}

    static Problem of(Throwable failure) {
        if (isDeadlock(failure)) {
            return ofStatus(503);
        }
        for (Throwable it = failure; it != null; it = it.getCause()) {
            Problem problem = known(it);
            if (problem != null) {
                return problem;
            }
        }
        return Problem.of("unexpected", 500);
    }

    /** A deadlock is a defect, and not a conflict that the user has caused. As a server error, it is logged. */
    private static boolean isDeadlock(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(it -> it instanceof SQLException sql && DEADLOCK.equals(sql.getSQLState()));
    }

    /** Maps a plain HTTP status to a problem, for errors that the container raises. */
    static Problem ofStatus(int status) {
        return switch (status) {
            case 401 -> Problem.of("not-signed-in", 401);
            case 403 -> Problem.of("not-allowed", 403);
            case 404 -> Problem.of("not-found", 404).unrecorded();
            case 405 -> Problem.of("method-not-allowed", 405);
            case 406 -> Problem.of("not-acceptable", 406);
            case 409 -> Problem.of("state-moved", 409).unrecorded();
            case 413 -> Problem.of("too-large", 413);
            case 415 -> Problem.of("unsupported-media-type", 415);
            case 429 -> Problem.of("too-many", 429);
            case 503 -> Problem.of("unavailable", 503).with(RETRY_SOON);
            default -> status >= 400 && status < 500 ? Problem.of("bad-input", 400) : Problem.of("unexpected", 500);
        };
    }

    private static @Nullable Problem known(Throwable failure) {
        if (failure instanceof ProblemException rejection) {
            return Problem.of(rejection);
        }
        if (failure instanceof AuthenticationException) {
            return ofStatus(401);
        }
        if (failure instanceof CsrfException) {
            return Problem.of("csrf", 403);
        }
        if (failure instanceof AccessDeniedException) {
            return ofStatus(403);
        }
        Problem problem = ofRequest(failure);
        return problem == null ? ofData(failure) : problem;
    }

    private static @Nullable Problem ofRequest(Throwable failure) {
        if (failure instanceof HttpMessageNotReadableException unreadable) {
            return unreadable.getMostSpecificCause() instanceof ProblemException rejection
                    ? Problem.of(rejection)
                    : BindingProblems.ofBody(unreadable);
        }
        if (failure instanceof StackOverflowError) {
            return Problem.of("malformed", 400);
        }
        if (failure instanceof MaxUploadSizeExceededException) {
            return ofStatus(413);
        }
        if (failure instanceof InvalidParameterException parameter) {
            return ofStatus(parameter.getErrorCode() == 413 ? 413 : 400);
        }
        Problem named = BindingProblems.ofParameter(failure);
        if (named != null) {
            return named;
        }
        if (failure instanceof TypeMismatchException
                || failure instanceof MultipartException
                || failure instanceof RequestRejectedException) {
            return ofStatus(400);
        }
        return failure instanceof ErrorResponse response
                ? ofStatus(response.getStatusCode().value()).with(response.getHeaders())
                : null;
    }

    private static @Nullable Problem ofData(Throwable failure) {
        if (failure instanceof DataIntegrityViolationException violation) {
            return violation.getMostSpecificCause() instanceof SQLException sql
                            && String.valueOf(sql.getSQLState()).startsWith(DATA_EXCEPTION)
                    ? Problem.of("malformed", 400)
                    : ofStatus(409);
        }
        if (failure instanceof ConcurrencyFailureException) {
            return ofStatus(409);
        }
        if (failure instanceof CannotCreateTransactionException
                || failure instanceof TransactionSystemException
                || failure instanceof DataAccessResourceFailureException
                || failure instanceof QueryTimeoutException) {
            return ofStatus(503);
        }
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            String name = OF_ENGINE.get(type.getName());
            if (name != null) {
                return Problem.of(name, 409);
            }
        }
        return null;
    }
}
