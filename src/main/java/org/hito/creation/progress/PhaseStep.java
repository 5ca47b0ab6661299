package org.hito.creation.progress;

import java.util.List;
import java.util.UUID;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.PlannedTask;
import org.jspecify.annotations.Nullable;

/**
 * One step of an initiative's phase.
 *
 * @param personal whether it is a review, or each member of a group answers it
 * @param state never DRAFTED, because drafts are read apart
 * @param open its open tasks
 * @param lastDone the task that last completed it
 */
public record PhaseStep(
        PlannedTask planned,
        Kind kind,
        boolean personal,
        StepState state,
        List<TaskRow> open,
        @Nullable TaskRow lastDone) {

    public enum Kind {
        REQUIRED,
        IF_NEEDED,
        /** It frames the phase's work, as the submission and the launch do, and is listed only while it is open. */
        PROCEDURAL,
        /** The model no longer has it, but the team has a draft of it. */
        REMOVED;

        public boolean isContent() {
            return this == REQUIRED || this == IF_NEEDED;
        }
    }

    static PhaseStep removed(UUID initiative, StepDraftTable.Summary draft) {
        String process = draft.partOf();
        PlannedTask planned =
                new PlannedTask(initiative, process, process, draft.processDefinition(), draft.form(), draft.form());
        return new PhaseStep(planned, Kind.REMOVED, false, StepState.WAIVED, List.of(), null);
    }

    public String form() {
        return planned.form();
    }

    /** Its name in the dossier and the API. For Hito's own steps, that is the id of the form. */
    public String name() {
        return TaskRow.kebab(planned.element());
    }

    public String path() {
        return path(planned.initiative(), form());
    }

    static String path(UUID initiative, String form) {
        return "/initiatives/" + initiative + "/steps/" + form;
    }

    /** Whether it was completed before, and has to be completed again. */
    boolean isRepeated() {
        return isPending() && lastDone != null;
    }

    /** Whether the team can still plan who does it. */
    boolean isPending() {
        return kind.isContent() && !state.isFinished();
    }
}
