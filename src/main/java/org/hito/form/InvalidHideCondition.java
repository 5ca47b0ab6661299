package org.hito.form;

/** Thrown if the expression that hides a form field uses unsupported parts of FEEL, Camunda's expression language. */
final class InvalidHideCondition extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final transient SchemaErrorMessage reason;

    InvalidHideCondition(SchemaErrorMessage reason) {
        super(reason.english());
        this.reason = reason;
    }

    SchemaErrorMessage reason() {
        return reason;
    }
}
