package org.hito.workflow.task.answer;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An answer that was replaced with another value, formatted for display.
 *
 * @param step the title of the form that asked for it
 * @param before empty if there was no answer, and null if the user may not read it; likewise {@code after}
 * @param author who gave the new value
 */
public record AnswerDifference(
        String step,
        String question,
        @Nullable String before,
        @Nullable String after,
        String author,
        Instant at) {

    /** For readers who were never shown the work in progress. */
    public AnswerDifference withoutValues() {
        return new AnswerDifference(step, question, null, null, author, at);
    }

    /** As plain text, such as "Amount: 1,000 → 9,000 (Ana)". */
    public String line() {
        String values = before == null || after == null ? "" : ": " + orDash(before) + " → " + orDash(after);
        return (question + values + " (" + author + ")").replaceAll("\\s+", " ");
    }

    private static String orDash(String value) {
        return value.isEmpty() ? "—" : value;
    }
}
