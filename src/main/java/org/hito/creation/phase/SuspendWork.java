package org.hito.creation.phase;

import java.util.UUID;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Suspends and resumes an initiative's running phases, votes and tasks. */
@Component
public class SuspendWork {

    private final Processes processes;
    private final TaskOperations tasks;
    private final ReopenedMilestones reopenedMilestones;

    SuspendWork(Processes processes, TaskOperations tasks, ReopenedMilestones reopenedMilestones) {
        this.processes = processes;
        this.reopenedMilestones = reopenedMilestones;
        this.tasks = tasks;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative) {
        processes.suspendBelow(PhaseModels.LIFECYCLE, initiative.toString());
        reopenedMilestones
                .open(initiative)
                .forEach(it -> processes.suspendBelow(
                        PhaseModels.REOPENING, it.condition().toString()));
        tasks.hold(initiative, true);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void resume(UUID initiative) {
        processes.activateBelow(PhaseModels.LIFECYCLE, initiative.toString());
        reopenedMilestones
                .open(initiative)
                .forEach(it -> processes.activateBelow(
                        PhaseModels.REOPENING, it.condition().toString()));
        tasks.hold(initiative, false);
    }
}
