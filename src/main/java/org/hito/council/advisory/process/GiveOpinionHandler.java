package org.hito.council.advisory.process;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.advisory.GiveOpinion;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task in which an adviser gives an opinion. */
@Component
class GiveOpinionHandler implements FormHandler<GiveOpinionForm> {

    private final GiveOpinion giveOpinion;

    GiveOpinionHandler(GiveOpinion giveOpinion) {
        this.giveOpinion = giveOpinion;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, GiveOpinionForm form) {
        giveOpinion.byTask(
                UUID.fromString(task.businessKey()),
                Objects.requireNonNull(task.seat()),
                form.opinion(),
                form.grounds());
        return Map.of();
    }
}
