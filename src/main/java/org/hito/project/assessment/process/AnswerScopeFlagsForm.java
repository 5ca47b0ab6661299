package org.hito.project.assessment.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The director's answers to a project's scope flags. */
record AnswerScopeFlagsForm(List<Row> flags) {

    record Row(@Nullable String rule, @Nullable String flag, String answer) {}
}
