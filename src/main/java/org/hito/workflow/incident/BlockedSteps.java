package org.hito.workflow.incident;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.ExternalTaskService;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.engine.ModelIncidents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.external.ExternalTasks;
import org.hito.workflow.migration.DuplicateSteps;
import org.hito.workflow.migration.StepWaivers;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.routing.TaskRepairs;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds and repairs the steps that a model error or an external system blocks. Callers check who may do so. */
@Component
public class BlockedSteps {

    /** The worker in whose name Hito finishes an external task that is skipped. */
    private static final String WORKER = "hito:skip";

    private static final long LOCK_MILLIS = 60_000;

    private final ModelIncidents incidents;
    private final ExternalTasks externalTasks;
    private final ExternalTaskService externalTaskService;
    private final TaskRepairs tasks;
    private final TaskNames names;
    private final Models models;
    private final RepairRules rules;
    private final StepWaivers waivers;
    private final Processes processes;
    private final DuplicateSteps duplicates;

    BlockedSteps(
            ModelIncidents incidents,
            ExternalTasks externalTasks,
            ExternalTaskService externalTaskService,
            TaskRepairs tasks,
            TaskNames names,
            Models models,
            RepairRules rules,
            StepWaivers waivers,
            Processes processes,
            DuplicateSteps duplicates) {
        this.incidents = incidents;
        this.externalTasks = externalTasks;
        this.externalTaskService = externalTaskService;
        this.tasks = tasks;
        this.names = names;
        this.models = models;
        this.rules = rules;
        this.waivers = waivers;
        this.processes = processes;
        this.duplicates = duplicates;
    }

    /** Empty for an automatic step of Hito, and for an incident that is over. */
    public Optional<BlockedStep> find(String id) {
        return incidents.open().stream()
                .filter(it -> it.id().toString().equals(id))
                .findFirst()
                .map(this::of)
                .or(() -> externalTasks.stuck(LocaleContextHolder.getLocale()).stream()
                        .filter(it -> it.id().equals(id))
                        .findFirst()
                        .flatMap(this::of));
    }

    public BlockedStep of(ModelIncidents.ModelIncident incident) {
        String id = incident.id().toString();
        return Optional.ofNullable(incident.waitState())
                .flatMap(tasks::findOpen)
                .<BlockedStep>map(it -> incident.cause() == ModelFailure.Cause.DUPLICATE_STEP
                        ? new BlockedStep.Duplicate(id, it.processDefinition(), it.element(), it.initiative(), it)
                        : new BlockedStep.Task(id, it))
                .orElseGet(() ->
                        new BlockedStep.Other(id, incident.definition(), incident.element(), incident.initiative()));
    }

    /** Empty if a worker has just finished the task. */
    public Optional<BlockedStep> of(ExternalTasks.Stuck stuck) {
        return Optional.ofNullable(externalTaskService
                        .createExternalTaskQuery()
                        .externalTaskId(stuck.id())
                        .singleResult())
                .map(it -> new BlockedStep.External(
                        it.getId(),
                        it.getProcessDefinitionId(),
                        it.getActivityId(),
                        stuck.initiative(),
                        it.getBusinessKey()));
    }

    public String name(BlockedStep step) {
        return step instanceof BlockedStep.Task task
                ? names.of(task.row())
                : models.labelIn(step.definition(), step.element(), LocaleContextHolder.getLocale());
    }

    /** Offers the step again to its holders or workers. If it fails again, that is a new incident. */
    public void retry(BlockedStep step) {
        if (step instanceof BlockedStep.Duplicate) {
            throw new StateConflict("problem.incident.remove-only");
        }
        if (step instanceof BlockedStep.External) {
            externalTasks.retry(step.id());
            return;
        }
        if (step instanceof BlockedStep.Task task) {
            if (tasks.lacksForm(task.row())) {
                throw new StateConflict("problem.incident.form-still-missing");
            }
            tasks.retry(task.row());
        }
        incidents.close(UUID.fromString(step.id()));
    }

    public void reassign(BlockedStep step, UUID person) {
        rules.reassign(step).require();
        TaskRow task = ((BlockedStep.Task) step).row();
        if (!tasks.mayHold(task, person)) {
            throw new StateConflict("problem.incident.own-request");
        }
        tasks.reassign(task, person);
        if (!tasks.lacksForm(task)) {
            incidents.close(UUID.fromString(step.id()));
        }
    }

    /** The waiver comes first, because the next step may freeze the documents of a decision. */
    public void skip(BlockedStep step, String grounds) {
        rules.skip(step).require();
        UUID initiative = Objects.requireNonNull(step.initiative());
        if (step instanceof BlockedStep.Task task) {
            waivers.add(initiative, task.row().businessKey(), step.element(), name(step), grounds);
            tasks.skip(task.row());
        } else if (step instanceof BlockedStep.External external) {
            waivers.add(initiative, external.businessKey(), step.element(), name(step), grounds);
            externalTaskService.unlock(step.id());
            externalTaskService.lock(step.id(), WORKER, LOCK_MILLIS);
            processes.finishExternalTask(step.id(), WORKER, null, Map.of());
        }
    }

    public void removeDuplicate(BlockedStep step) {
        if (!(step instanceof BlockedStep.Duplicate duplicate)) {
            throw new StateConflict("problem.incident.not-duplicate");
        }
        duplicates.remove(duplicate.row());
    }
}
