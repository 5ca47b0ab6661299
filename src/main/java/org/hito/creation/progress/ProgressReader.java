package org.hito.creation.progress;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.Models;
import org.hito.workflow.migration.StepWaiver;
import org.hito.workflow.migration.StepWaivers;
import org.hito.workflow.step.DeployedSteps;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.springframework.stereotype.Component;

/** Reads how far initiatives have come in their phases, with the same few statements for any number of them. */
@Component
class ProgressReader {

    private final DeployedSteps steps;
    private final Models models;
    private final TaskOperations tasks;
    private final StepWaivers waivers;

    ProgressReader(DeployedSteps steps, Models models, TaskOperations tasks, StepWaivers waivers) {
        this.steps = steps;
        this.models = models;
        this.tasks = tasks;
        this.waivers = waivers;
    }

    PhaseProgress of(Initiative initiative, Phase phase) {
        return load(List.of(initiative.id())).of(initiative, phase);
    }

    Loaded load(List<UUID> initiatives) {
        return new Loaded(initiatives);
    }

    /** What the engine has done in some initiatives. */
    final class Loaded {

        private final Map<UUID, List<DeployedSteps.Run>> runs;
        private final Map<String, List<TaskRow>> tasksByKey;
        private final Map<UUID, Set<String>> waived;

        private Loaded(List<UUID> initiatives) {
            runs = steps.runs(initiatives).stream().collect(Collectors.groupingBy(DeployedSteps.Run::initiative));
            tasksByKey = tasks
                    .ofRecords(initiatives.stream().map(UUID::toString).toList())
                    .stream()
                    .collect(Collectors.groupingBy(TaskRow::businessKey));
            waived = waivers.of(initiatives).stream()
                    .collect(Collectors.groupingBy(
                            StepWaiver::initiative, Collectors.mapping(StepWaiver::element, Collectors.toSet())));
        }

        /** When the first task of the running phase opened. */
        Instant began(Initiative initiative) {
            return tasksByKey.getOrDefault(initiative.id().toString(), List.of()).stream()
                    .filter(it ->
                            phaseOf(it) == initiative.phase() && !it.process().equals(PhaseModels.LIFECYCLE))
                    .map(TaskRow::created)
                    .findFirst()
                    .orElse(initiative.registeredAt());
        }

        PhaseProgress of(Initiative initiative, Phase phase) {
            UUID id = initiative.id();
            String process = PhaseModels.process(phase);
            Optional<String> begun = runs.getOrDefault(id, List.of()).stream()
                    .filter(it -> it.process().equals(process))
                    .map(DeployedSteps.Run::definition)
                    .findFirst();
            String definition = begun.or(() -> models.latestId(process)).orElseThrow();
            List<TaskRow> ofPhase = tasksByKey.getOrDefault(id.toString(), List.of()).stream()
                    .filter(it -> phaseOf(it) == phase)
                    .toList();
            Set<String> skipped = begun.isPresent() ? waived.getOrDefault(id, Set.of()) : Set.of();
            return new PhaseProgress(
                    initiative,
                    phase,
                    definition,
                    new StepStates(steps.of(definition), ofPhase, skipped, initiative.milestone(phase)).of(id));
        }
    }

    /** Earlier releases stored no phase for the launch. */
    private static Phase phaseOf(TaskRow task) {
        return PhaseModels.phase(task.partOf()).orElse(Phase.IMPLEMENTATION);
    }
}
