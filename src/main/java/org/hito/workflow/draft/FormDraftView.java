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
        List<ConflictView> conflicts) {

    /** @param heading says who changed what */
    public record ChangeView(String heading, FormValue value) {}

    /**
     * @param parameter the name of the choice
     * @param applies whether the form still asks this question
     * @param joinable whether both texts can be kept
     */
    public record ConflictView(
            String parameter, String label, Side current, Side other, boolean applies, boolean joinable) {}

    /** @param heading says who wrote the value */
    public record Side(String heading, FormValue value) {}

    public boolean needsReview() {
        return interrupted || !changes.isEmpty() || !conflicts.isEmpty();
    }
}
