package org.hito.creation.milestone.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form in which the director answers the council's remarks on a milestone that was sent back, and chooses the steps
 * to redo.
 */
record AnswerRemarksForm(
        List<Row> remarks,
        @Nullable List<String> reopen,
        @Nullable String approach) {

    record Row(
            @Nullable Integer number,
            @Nullable String from,
            @Nullable String remark,
            String answer) {}
}
