package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import org.hito.form.ListIds;
import org.hito.workflow.draft.StoredDraft;
import org.jspecify.annotations.Nullable;

/**
 * A task with all that is needed to show and complete it.
 *
 * @param entered what was submitted in this form before in the same phase, or null
 */
public record LoadedTask(
        TaskRow row,
        List<String> audience,
        @Nullable String entered,
        ListIds enteredIds,
        @Nullable StoredDraft draft) {

    /** Whether it cannot be handed over, like a vote or an opinion. */
    public boolean personal() {
        return row.seat() != null || Audience.inPerson(audience);
    }

    public @Nullable Instant draftSavedAt() {
        return draft == null ? null : draft.savedAt();
    }
}
