package org.hito.council.condition.process;

import java.util.Map;
import java.util.UUID;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.condition.VerifyCondition;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Handles the task in which a second person verifies the evidence for a condition. */
@Component
class VerifyConditionHandler implements FormHandler<VerifyConditionForm> {

    private final VerifyCondition verify;
    private final JsonMapper json;

    VerifyConditionHandler(VerifyCondition verify, JsonMapper json) {
        this.verify = verify;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        TrackedCondition condition = verify.toVerify(UUID.fromString(task.businessKey()));
        ObjectNode data = json.createObjectNode().put("condition", condition.text());
        if (condition.evidence() != null) {
            data.put("shown", condition.evidence().text());
        }
        return FormPrefill.of(data);
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, VerifyConditionForm form) {
        UUID condition = UUID.fromString(task.businessKey());
        if (form.decision() == VerifyConditionForm.Decision.MET) {
            verify.accept(condition);
        } else {
            verify.sendBack(condition, String.valueOf(form.grounds()).strip());
        }
        return Map.of("outcome", form.decision().name());
    }
}
