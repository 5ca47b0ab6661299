package org.hito.assessment.answer;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.assessment.questionnaire.Questionnaire;
import org.jspecify.annotations.Nullable;

/**
 * The answer to one item of an assessment questionnaire, in the user's language.
 *
 * @param calculation the table, the filters and the measure in words; empty if the item reads no records
 * @param warning why the item was not calculated, or that one of its records differs from the audit log
 * @param evidenceCount can exceed the size of {@code evidence} in a whole assessment
 */
public record AssessmentItem(
        String id,
        String section,
        String title,
        String description,
        @Nullable BigDecimal value,
        @Nullable String valueText,
        Questionnaire.@Nullable Threshold threshold,
        @Nullable String thresholdText,
        State state,
        String calculation,
        @Nullable String warning,
        int evidenceCount,
        List<Evidence> evidence,
        @Nullable GapTodo todo) {

    public enum State {
        MET,
        NOT_MET,
        NEEDS_JUDGEMENT,
        NO_DATA
    }

    /** @param record the id of the row in its live table; null for a link to a page */
    @Schema(name = "AssessmentEvidence")
    public record Evidence(
            String text, String url, @Nullable String record) {}

    @Schema(name = "AssessmentTodo")
    public record GapTodo(UUID id, String item, String assigneeName, LocalDate due, boolean done) {}

    public boolean needsTodo() {
        return state != State.MET && (todo == null || todo.done());
    }
}
