package org.hito.council.condition.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.SubmitConditionEvidence;
import org.hito.council.condition.TrackedCondition;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Handles the task in which the owner submits evidence for a condition. */
@Component
class MeetConditionHandler implements FormHandler<MeetConditionForm> {

    private final ConditionList conditions;
    private final SubmitConditionEvidence submitConditionEvidence;
    private final JsonMapper json;

    MeetConditionHandler(ConditionList conditions, SubmitConditionEvidence submitConditionEvidence, JsonMapper json) {
        this.conditions = conditions;
        this.submitConditionEvidence = submitConditionEvidence;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        TrackedCondition condition = conditions.ofTask(UUID.fromString(task.businessKey()));
        return FormPrefill.of(json.createObjectNode().put("condition", condition.text()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, MeetConditionForm form) {
        submitConditionEvidence.execute(
                UUID.fromString(task.businessKey()),
                form.shown().strip(),
                form.evidence() == null ? List.of() : form.evidence());
        return Map.of();
    }
}
