package org.hito.form;

/** Thrown if the expression that hides a form field uses unsupported parts of FEEL, Camunda's expression language. */
final class InvalidCondition extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final transient SchemaReason reason;

    InvalidCondition(SchemaReason reason) {
        super(reason.english());
        this.reason = reason;
    }

    SchemaReason reason() {
        return reason;
    }
}
