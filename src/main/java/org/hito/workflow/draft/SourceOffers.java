package org.hito.workflow.draft;

import java.util.List;
import org.hito.form.FormValue;
import org.hito.workflow.draft.FormDraftView.SourceQuestion;
import org.jspecify.annotations.Nullable;

/**
 * The differences between a completed step's answers and their sources, which its correction offers.
 *
 * @param changes those that need no choice
 */
public record SourceOffers(List<Offer> changes, List<SourceQuestion> questions) {

    /** The value of the button that takes them. */
    public static final String ACTION = "follow";

    /** @param value the new value of a cell */
    public record Offer(
            SourceChange.Kind kind, String text, @Nullable FormValue value) {}

    public boolean isEmpty() {
        return changes.isEmpty() && questions.isEmpty();
    }
}
