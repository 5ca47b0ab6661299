package org.hito.firms.need;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The form data for responding to a firm's need with a service, project or event, or for declining it. */
record AnswerNeedForm(
        AnswerKind answer,
        @Nullable String service,
        @Nullable String project,
        @Nullable String encounter,
        String words,
        @Nullable LocalDate askOn) {

    @Nullable
    String about() {
        return switch (answer) {
            case SERVICE -> service;
            case PROJECT -> project;
            case ENCOUNTER -> encounter;
            case NOTHING -> null;
        };
    }
}
