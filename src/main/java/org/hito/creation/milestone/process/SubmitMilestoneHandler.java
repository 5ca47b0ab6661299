package org.hito.creation.milestone.process;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.hito.creation.gap.RecheckGaps;
import org.hito.creation.milestone.SubmissionSummaryDraft;
import org.hito.creation.phase.PhaseModels;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Component;

/** Prefills the submission form with a draft summary, and checks the gaps once more. The dossier is compiled in the next process step. */
@Component
class SubmitMilestoneHandler implements FormHandler<SubmitMilestoneForm> {

    private final SubmissionSummaryDraft summary;
    private final RecheckGaps recheck;
    private final PlausibilityWarnings warnings;

    SubmitMilestoneHandler(SubmissionSummaryDraft summary, RecheckGaps recheck, PlausibilityWarnings warnings) {
        this.summary = summary;
        this.recheck = recheck;
        this.warnings = warnings;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return FormPrefill.of(summary.of(task.initiativeId(), PhaseModels.of(task.process())));
    }

    @Override
    public Optional<String> replaceIfOutdated(Supplier<TaskFacts> load) {
        TaskFacts task = load.get();
        return recheck.andMove(task.initiativeId(), PhaseModels.of(task.process()))
                .map(RecheckGaps.Move::messageKey);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, SubmitMilestoneForm form) {
        recheck.withoutMoving(task.initiativeId(), PhaseModels.of(task.process()))
                .forEach(gap -> warnings.raise("GAP_NOT_JUSTIFIED", new DefaultMessageSourceResolvable(gap)));
        return Map.of();
    }
}
