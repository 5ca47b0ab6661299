package org.hito.form;

/** A field's condition is outside the supported part of FEEL. */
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
