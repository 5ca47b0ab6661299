package org.hito.platform.problem;

import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;

/** A validation failure (HTTP 422). Reports all errors at once, in the same format for every caller. */
public abstract class InvalidData extends ProblemException {

    /**
     * @param field dotted path with {@code [n]} for rows
     * @param code one of the form validation codes
     * @param message how to correct it, in the user's language
     */
    public record Error(String field, String code, String message) {}

    private final transient List<Error> errors;

    protected InvalidData(List<Error> errors, String messageKey, Object... args) {
        super(messageKey, args);
        this.errors = List.copyOf(errors);
    }

    public List<Error> errors() {
        return errors;
    }

    /** A typing mistake is not logged as a rejection. Errors caused by a business rule override this. */
    @Override
    public boolean countsAsRejection() {
        return false;
    }

    @Override
    public String type() {
        return "form-invalid";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.UNPROCESSABLE_CONTENT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("errors", errors);
    }
}
