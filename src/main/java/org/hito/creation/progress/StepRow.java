package org.hito.creation.progress;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.PersonView;
import org.hito.workflow.correction.ChangedSources;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.teamwork.Todo;
import org.jspecify.annotations.Nullable;

/**
 * A step on the page of its phase.
 *
 * @param responsible who has claimed or completed it, or else to whom it was given
 * @param assignment the to-do by which it was given
 * @param note what else the reader should know about its state
 * @param remarks the council's remarks that name it
 * @param changedSources those that have changed since it was completed
 * @param correction the page that offers their differences, if the reader may correct it
 * @param candidates those to whom the reader can give it
 * @param remindable whether the reader can remind the colleague for whom it waits
 */
public record StepRow(
        TeamStep found,
        StepState state,
        @Nullable PersonView responsible,
        @Nullable Todo assignment,
        boolean overdue,
        String note,
        List<String> remarks,
        List<ChangedSources.Source> changedSources,
        @Nullable String correction,
        List<PersonView> candidates,
        boolean remindable) {

    public PhaseStep step() {
        return found.step();
    }

    public String title() {
        return found.title();
    }

    public @Nullable LocalDate target() {
        return assignment == null ? null : assignment.due();
    }

    /** A completed step leads to its answers, unless there is more to say about it. */
    public String url() {
        return state == StepState.DONE && note.isEmpty() ? found.dossierPage() : found.url();
    }

    /** Whether the responsible person has written their part, so that the step only has to be completed. */
    public boolean isReady() {
        return assignment != null && assignment.done() && !state.isFinished() && claimed() == null;
    }

    public @Nullable TaskRow claimed() {
        return step().open().stream()
                .filter(it -> it.assignee() != null)
                .findFirst()
                .orElse(null);
    }

    /** Whether the reader can write it now. */
    boolean isWritable() {
        TaskRow own = found.ownTask();
        return found.permissionToDraft().isGranted()
                && (own == null || own.assignee() == null || own.assignee().equals(found.reader()));
    }

    /** Who has claimed it, or else whose to-do for it is open. */
    Optional<UUID> worker() {
        return Optional.ofNullable(found.ownTask())
                .map(TaskRow::assignee)
                .or(() ->
                        Optional.ofNullable(assignment).filter(it -> !it.done()).map(Todo::assignee));
    }

    /** The message key of its state. */
    public String stateLabel() {
        if (step().isRepeated()) {
            return state == StepState.OPEN ? "phase.step.reopened" : "phase.step.again";
        }
        return "StepState." + state;
    }

    public boolean isDueAfterMilestone() {
        return assignment != null
                && !assignment.done()
                && assignment
                        .due()
                        .isAfter(found.initiative().milestone(found.phase()).planned());
    }

    public String icon() {
        return switch (state) {
            case DONE -> "circle-check";
            case OPEN -> "circle-dot";
            case DRAFTED -> "pencil";
            case NOT_STARTED -> "circle-dashed";
            case WAIVED -> "circle-minus";
        };
    }
}
