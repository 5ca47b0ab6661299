package org.hito.creation.gap;

import java.util.UUID;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.TaskCompleted;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.StepRuns;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Completes a return to the justification as the tasks of a phase open and end. */
@Component
class PhaseTaskListener {

    private final RecheckGaps recheck;
    private final StepRuns runs;

    PhaseTaskListener(RecheckGaps recheck, StepRuns runs) {
        this.recheck = recheck;
        this.runs = runs;
    }

    @EventListener
    void keepSubmissionDraft(TaskOpened task) {
        if (task.element().equals(PhaseTasks.SUBMISSION)) {
            runs.inheritDraft(task);
        }
    }

    /** A chamber's step after the check is never interrupted, so the process follows changed gaps when that step ends. */
    @EventListener
    void followGapsAfterOwnStep(TaskCompleted event) {
        TaskRow task = event.task();
        UUID initiative = task.initiative();
        if (initiative != null && !ShippedModels.hasForm(task.form())) {
            PhaseModels.phase(task.partOf())
                    .filter(it -> isAboutToSubmit(initiative, it))
                    .ifPresent(it -> recheck.andMove(initiative, it));
        }
    }

    private boolean isAboutToSubmit(UUID initiative, Phase phase) {
        PhaseTasks tasks = PhaseTasks.load(runs, initiative, phase);
        return tasks.open(PhaseTasks.JUSTIFICATION).isPresent()
                || tasks.open(PhaseTasks.SUBMISSION).isPresent();
    }
}
