package org.hito.form;

/**
 * A reason why a form schema cannot be used, for the form's author: the file, the field (empty for the whole form) and the
 * cause.
 */
public record SchemaProblem(String file, String field, SchemaErrorMessage cause) {

    public String reason() {
        return cause.english();
    }

    @Override
    public String toString() {
        return field.isEmpty() ? file + ": " + reason() : file + ": " + field + ": " + reason();
    }
}
