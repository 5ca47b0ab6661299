package org.hito.form;

import java.util.List;
import org.hito.platform.problem.InvalidData;

/** Thrown if submitted data fail a form's validation. */
public class FormInvalid extends InvalidData {

    private final String form;
    private final transient List<FieldError> fieldErrors;

    public FormInvalid(String form, List<FieldError> fieldErrors, List<Error> errors) {
        super(errors, "problem.form-invalid", errors.size());
        this.form = form;
        this.fieldErrors = fieldErrors;
    }

    public List<FieldError> fieldErrors() {
        return fieldErrors;
    }

    /** Whether a rule of the method is among the reasons. */
    @Override
    public boolean countsAsRejection() {
        return fieldErrors.stream().anyMatch(FieldError::isByRule);
    }

    /** Returns the message key of the violated rule for the audit log, without the user's input. */
    @Override
    public String detail() {
        return fieldErrors.stream()
                .filter(FieldError::isByRule)
                .map(FieldError::messageKey)
                .findFirst()
                .orElse(form);
    }

    /** The same errors, for a form in which a field has another key. */
    public FormInvalid renamed(String key, String other) {
        return new FormInvalid(
                form,
                fieldErrors.stream()
                        .map(it -> it.field().equals(key) ? new FieldError(other, it.code(), it.args()) : it)
                        .toList(),
                errors().stream()
                        .map(it -> it.field().equals(key) ? new Error(other, it.code(), it.message()) : it)
                        .toList());
    }
}
