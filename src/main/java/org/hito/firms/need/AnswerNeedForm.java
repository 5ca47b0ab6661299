package org.hito.firms.need;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The form data for answering a need. */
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
