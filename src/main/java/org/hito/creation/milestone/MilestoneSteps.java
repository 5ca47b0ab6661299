package org.hito.creation.milestone;

import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.creation.phase.PhaseModels;
import org.hito.form.FormOption;
import org.hito.initiative.Phase;
import org.hito.platform.RequestCache;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.step.RepeatableSteps;
import org.springframework.stereotype.Component;

/** Lists the steps of a submitted phase for the ballots on its milestone. */
@Component
class MilestoneSteps {

    private record StepsOf(UUID item) {}

    private final ReturnedMilestoneLoader returned;
    private final RepeatableSteps repeatable;
    private final Models models;

    MilestoneSteps(ReturnedMilestoneLoader returned, RepeatableSteps repeatable, Models models) {
        this.returned = returned;
        this.repeatable = repeatable;
        this.models = models;
    }

    List<FormOption> done(Item item) {
        UUID initiative = item.initiative();
        Phase phase = item.phase();
        if (initiative == null || phase == null) {
            return List.of();
        }
        return RequestCache.read(new StepsOf(item.id()), () -> returned.steps(initiative, phase));
    }

    /** A return starts the phase again on its latest model. The return of a reopened milestone starts no phase. */
    List<FormOption> repeatable(Item item) {
        Phase phase = item.phase();
        if (phase == null || item.supersedes() != null) {
            return List.of();
        }
        return models.latestId(PhaseModels.process(phase))
                .map(definition -> repeatable.among(done(item), definition))
                .orElse(List.of());
    }
}
