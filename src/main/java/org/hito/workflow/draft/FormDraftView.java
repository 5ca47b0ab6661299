package org.hito.workflow.draft;

import java.time.Instant;
import java.util.List;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * What {@code templates/form/draft.html} shows of a draft.
 *
 * @param page null after a request that had none
 * @param unsaved whether the page shows input that the draft does not have yet
 * @param interrupted whether the user wanted to submit the form, and has to review it first
 */
public record FormDraftView(
        @Nullable PageState page,
        @Nullable Instant savedAt,
        boolean unsaved,
        boolean interrupted,
        List<ChangeView> changes,
        List<ConflictView> conflicts,
        List<SourceQuestion> sourceQuestions,
        List<SourceNotice> sourceNotices) {

    /** @param heading says who changed what */
    public record ChangeView(String heading, FormValue value) {}

    /**
     * @param parameter the name of the choice
     * @param applies whether the form still asks this question
     * @param joinable whether both texts can be kept
     */
    public record ConflictView(
            String parameter, String label, Side current, Side other, boolean applies, boolean joinable) {}

    /**
     * @param heading says who wrote the value
     * @param value null if the heading says it all
     */
    public record Side(String heading, @Nullable FormValue value) {}

    /**
     * A carried row or cell that differs from its source.
     *
     * @param parameter the name of the choice
     */
    public record SourceQuestion(
            SourceChange.Kind kind,
            String row,
            String field,
            String parameter,
            String text,
            Side current,
            Side other) {}

    /** @param value the row, if it has left the list */
    public record SourceNotice(
            SourceChange.Kind kind,
            String row,
            String text,
            @Nullable FormValue value) {}

    public boolean needsChoice() {
        return !conflicts.isEmpty() || !sourceQuestions.isEmpty();
    }

    public boolean needsReview() {
        return interrupted || !changes.isEmpty() || needsChoice();
    }
}
