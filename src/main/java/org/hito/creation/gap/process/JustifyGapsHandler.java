package org.hito.creation.gap.process;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.hito.creation.gap.JustifyGaps;
import org.hito.creation.gap.RecheckGaps;
import org.hito.creation.phase.PhaseModels;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task in which the team justifies each gap that the checks found. */
@Component
class JustifyGapsHandler implements FormHandler<JustifyGapsForm> {

    private final JustifyGaps justify;
    private final RecheckGaps recheck;

    JustifyGapsHandler(JustifyGaps justify, RecheckGaps recheck) {
        this.justify = justify;
        this.recheck = recheck;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return justify.prefill(task.initiativeId(), PhaseModels.of(task.process()));
    }

    @Override
    public Optional<String> replaceIfOutdated(Supplier<TaskFacts> load) {
        TaskFacts task = load.get();
        return recheck.andMove(task.initiativeId(), PhaseModels.of(task.process()))
                .map(RecheckGaps.Move::messageKey);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, JustifyGapsForm form) {
        justify.execute(task.initiativeId(), PhaseModels.of(task.process()), task.id());
        return Map.of();
    }
}
