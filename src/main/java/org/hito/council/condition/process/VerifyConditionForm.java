package org.hito.council.condition.process;

import org.jspecify.annotations.Nullable;

/** The form that accepts the evidence for a condition or sends it back. */
record VerifyConditionForm(
        @Nullable String condition,
        @Nullable String shown,
        Decision decision,
        @Nullable String grounds) {

    enum Decision {
        MET,
        NOT_ENOUGH
    }
}
