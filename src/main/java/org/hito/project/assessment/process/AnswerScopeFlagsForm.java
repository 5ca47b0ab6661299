package org.hito.project.assessment.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data with the director's answers to warnings that a project exceeds the initiative's remit. */
record AnswerScopeFlagsForm(List<Row> flags) {

    record Row(@Nullable String rule, @Nullable String flag, String answer) {}
}
