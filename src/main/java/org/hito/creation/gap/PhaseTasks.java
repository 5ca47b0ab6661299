package org.hito.creation.gap;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.StepRuns;

/** The tasks of a phase's own process, in any state, oldest first */
record PhaseTasks(List<TaskRow> all) {

    static final String JUSTIFICATION = "UserTask_JustifyGaps";
    static final String SUBMISSION = "UserTask_SubmitMilestone";

    static PhaseTasks load(StepRuns runs, UUID initiative, Phase phase) {
        String process = PhaseModels.process(phase);
        return new PhaseTasks(runs.of(process, initiative.toString()).stream()
                .filter(it -> it.process().equals(process))
                .toList());
    }

    Optional<TaskRow> open(String element) {
        return open().filter(it -> it.element().equals(element)).findFirst();
    }

    /** A task of the current instance. An open one is preferred, because a migration updates only their definitions. */
    TaskRow current() {
        return open().findFirst().orElseGet(() -> all.getLast());
    }

    private Stream<TaskRow> open() {
        return all.stream().filter(it -> it.state() == TaskRow.State.OPEN);
    }
}
