package org.hito.creation.progress;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Milestone;
import org.hito.workflow.step.ModelStep;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.PlannedTask;

/** The rule that derives the steps of a phase from its model, its tasks and its waivers. */
final class StepStates {

    static final String SUBMISSION = "submit-milestone";
    private static final String REMARKS = "answer-remarks";
    static final Set<String> PROCEDURAL = Set.of(REMARKS, "justify-gaps", SUBMISSION);

    private final List<ModelStep> model;
    private final List<TaskRow> tasks;
    private final Set<String> waived;
    private final Milestone milestone;

    /**
     * @param tasks the open and completed tasks of the phase, oldest first
     * @param waived ids of elements
     */
    StepStates(List<ModelStep> model, List<TaskRow> tasks, Set<String> waived, Milestone milestone) {
        this.model = model;
        this.tasks = tasks;
        this.waived = waived;
        this.milestone = milestone;
    }

    /** The model's steps in its order, followed by open tasks of other models, such as the launch. */
    List<PhaseStep> of(UUID initiative) {
        Map<String, PhaseStep> steps = new LinkedHashMap<>();
        for (ModelStep step : model) {
            PlannedTask planned = step.in(initiative, PhaseModels.process(milestone.phase()));
            steps.put(
                    step.form(),
                    new PhaseStep(
                            planned,
                            kind(step),
                            step.personal(),
                            state(step),
                            open(step.form()),
                            lastDone(step.form()).orElse(null)));
        }
        tasks.stream()
                .filter(it -> it.state() == TaskRow.State.OPEN)
                .forEach(task -> steps.computeIfAbsent(
                        task.form(),
                        form -> new PhaseStep(
                                PlannedTask.of(task),
                                PhaseStep.Kind.PROCEDURAL,
                                true,
                                StepState.OPEN,
                                open(form),
                                null)));
        return List.copyOf(steps.values());
    }

    private static PhaseStep.Kind kind(ModelStep step) {
        if (PROCEDURAL.contains(step.form())) {
            return PhaseStep.Kind.PROCEDURAL;
        }
        return step.required() ? PhaseStep.Kind.REQUIRED : PhaseStep.Kind.IF_NEEDED;
    }

    private StepState state(ModelStep step) {
        if (!open(step.form()).isEmpty()) {
            return StepState.OPEN;
        }
        if (lastDone(step.form()).isPresent()) {
            return comesAgain(step) ? StepState.NOT_STARTED : StepState.DONE;
        }
        return waived.contains(step.element()) || (step.required() && wasPassed(step))
                ? StepState.WAIVED
                : StepState.NOT_STARTED;
    }

    /** A loop has led back to an earlier step. A reworked step, and a review that is asked for again, repeat nothing else. */
    private boolean comesAgain(ModelStep step) {
        return model.stream()
                .filter(it -> step.after().contains(it.form()) && kind(it).isContent() && !it.personal())
                .filter(it -> lastDone(it.form()).isPresent())
                .anyMatch(earlier -> open(earlier.form()).stream()
                        .anyMatch(it -> it.element().equals(earlier.element())));
    }

    /** A later round reaches only the steps that follow the answer to the remarks. */
    private boolean wasPassed(ModelStep step) {
        return !milestone.status().open()
                || (milestone.round() > 0 && !step.after().contains(REMARKS));
    }

    private List<TaskRow> open(String form) {
        return tasks(form, TaskRow.State.OPEN).toList();
    }

    private Optional<TaskRow> lastDone(String form) {
        return tasks(form, TaskRow.State.DONE).reduce((earlier, later) -> later);
    }

    private Stream<TaskRow> tasks(String form, TaskRow.State state) {
        return tasks.stream().filter(it -> it.state() == state && it.form().equals(form));
    }
}
