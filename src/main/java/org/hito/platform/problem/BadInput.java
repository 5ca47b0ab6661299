package org.hito.platform.problem;

import org.springframework.http.HttpStatus;

/** Thrown for an invalid request parameter (HTTP 400). */
public class BadInput extends ProblemException {

    private final boolean byRule;

    public BadInput(String messageKey, Object... args) {
        this(false, messageKey, args);
    }

    private BadInput(boolean byRule, String messageKey, Object... args) {
        super(messageKey, args);
        this.byRule = byRule;
    }

    /** For input that is well-formed but violates a business rule. */
    public static BadInput byRule(String messageKey, Object... args) {
        return new BadInput(true, messageKey, args);
    }

    @Override
    public boolean isByRule() {
        return byRule;
    }

    @Override
    public String type() {
        return "bad-input";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.BAD_REQUEST;
    }
}
