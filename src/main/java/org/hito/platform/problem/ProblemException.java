package org.hito.platform.problem;

import java.util.Map;
import org.springframework.http.HttpStatus;

/**
 * The base class of errors that the user can act on. Each has a stable problem type, an HTTP status, and a message from
 * {@code i18n} that explains how to fix it. It becomes a problem document under {@code /api} and an error page elsewhere.
 */
public abstract class ProblemException extends RuntimeException {

    private final transient Object[] args;

    protected ProblemException(String messageKey, Object... args) {
        super(messageKey);
        this.args = args.clone();
    }

    /** The kebab-case name that follows {@code urn:hito:problem:}. */
    public abstract String type();

    public abstract HttpStatus status();

    /** The message key in {@code i18n}. */
    public String messageKey() {
        return String.valueOf(getMessage());
    }

    public Object[] args() {
        return args.clone();
    }

    /** Describes the error for the audit log. Never contains user input. */
    public String detail() {
        return messageKey();
    }

    /** Whether the caller was denied something. If not, the error is not logged as a rejection. */
    public boolean countsAsRejection() {
        return true;
    }

    /** Whether a business rule caused the error. If so, it is logged regardless of its status. */
    public boolean isByRule() {
        return false;
    }

    /** Further members of the problem document. */
    public Map<String, Object> members() {
        return Map.of();
    }
}
