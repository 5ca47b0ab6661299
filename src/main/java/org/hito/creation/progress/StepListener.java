package org.hito.creation.progress;

import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.RoundClosed;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.step.DeployedSteps;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.TaskCompleted;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.hito.workflow.task.TaskWithdrawn;
import org.hito.workflow.task.step.PlannedTask;
import org.hito.workflow.task.step.PlannedTasks;
import org.hito.workflow.teamwork.StepTodos;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Keeps the drafts and the to-dos of steps in line with what the engine and the council do. */
@Component
class StepListener {

    private final StepDraftTable drafts;
    private final StepTodos todos;
    private final PlannedTasks plannedTasks;
    private final DeployedSteps steps;
    private final Initiatives initiatives;
    private final ProgressReader reader;

    StepListener(
            StepDraftTable drafts,
            StepTodos todos,
            PlannedTasks plannedTasks,
            DeployedSteps steps,
            Initiatives initiatives,
            ProgressReader reader) {
        this.drafts = drafts;
        this.todos = todos;
        this.plannedTasks = plannedTasks;
        this.steps = steps;
        this.initiatives = initiatives;
        this.reader = reader;
    }

    @EventListener
    void on(TaskSubmitted event) {
        TaskRow task = event.task();
        PhaseModels.phase(task.partOf()).ifPresent(phase -> {
            UUID initiative = Objects.requireNonNull(task.initiative());
            boolean submission = task.form().equals(StepStates.SUBMISSION);
            todos.complete(initiative, submission ? skipped(initiative, phase) : Set.of(task.form()));
        });
    }

    /** The submission ends the to-dos of steps that were skipped. Those given out during an earlier vote stay. */
    private Set<String> skipped(UUID initiative, Phase phase) {
        Set<String> assigned = new HashSet<>(todos.byForm(initiative).keySet());
        if (!assigned.isEmpty()) {
            phase.next().ifPresent(it -> assigned.removeIf(reader.of(initiatives.get(initiative), it)::has));
        }
        return assigned;
    }

    /** Steps that a loop repeats return to their owners. Of Hito's own steps, only the validation leads back. */
    @EventListener
    void on(TaskCompleted event) {
        TaskRow task = event.task();
        PhaseModels.phase(task.partOf())
                .filter(it -> task.form().equals("validate-activity") || !ShippedModels.hasForm(task.form()))
                .map(it -> reader.of(initiatives.get(task.facts().initiativeId()), it))
                .filter(it -> it.sentBackBy().map(PhaseStep::form).equals(Optional.of(task.form())))
                .ifPresent(it -> todos.reopen(
                        it.initiative().id(),
                        it.steps().stream()
                                .filter(PhaseStep::isRepeated)
                                .map(PhaseStep::form)
                                .toList()));
    }

    /** The team's draft outlives its task. That of a review does not. */
    @EventListener
    void on(TaskWithdrawn event) {
        TaskRow task = event.task();
        if (PhaseModels.phase(task.partOf()).isPresent()
                && !StepStates.PROCEDURAL.contains(task.form())
                && steps.of(task.processDefinition()).stream()
                        .anyMatch(it -> it.form().equals(task.form()) && !it.personal())) {
            drafts.keep(event, plannedTasks.isForTeamRoles(PlannedTask.of(task)));
        }
    }

    @EventListener
    void on(RoundClosed event) {
        Phase phase = event.item().phase();
        if (event.outcome().approves() && phase != null) {
            drafts.deleteAll(event.item().subject(), PhaseModels.process(phase));
        }
    }
}
