package org.hito.creation.milestone.process;

import java.util.Map;
import org.hito.creation.milestone.SubmissionSummaryDraft;
import org.hito.creation.phase.PhaseModels;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;

/** Prefills the submission form with a draft summary. The dossier is compiled in the next process step. */
@Component
class SubmitMilestoneHandler implements FormHandler<SubmitMilestoneForm> {

    private final SubmissionSummaryDraft summary;

    SubmitMilestoneHandler(SubmissionSummaryDraft summary) {
        this.summary = summary;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return FormPrefill.of(summary.of(task.initiativeId(), PhaseModels.of(task.process())));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, SubmitMilestoneForm form) {
        return Map.of();
    }
}
