package org.hito.workflow.step;

import java.time.Instant;
import java.util.List;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.step.PlannedTask;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A step's form with the team's draft.
 *
 * @param task the open task that holds the draft, or null
 * @param draft the stored draft, or else the initial data
 */
public record StepDraft(
        PlannedTask step,
        @Nullable String task,
        PreparedForm form,
        Draft draft,
        @Nullable StoredDraft stored) {

    public @Nullable Instant savedAt() {
        return stored == null ? null : stored.savedAt();
    }

    /** The answers for API clients, without values of the wrong type. */
    public ObjectNode data() {
        return stored == null && draft.sourceChanges().isEmpty() ? form.initial() : form.readable(draft.data());
    }

    /** What its ETag stands for. */
    public List<String> state() {
        return List.of(
                step.form(),
                stored == null ? "" : stored.data(),
                form.sources().isEmpty() ? "" : draft.data().toString());
    }
}
