package org.hito.creation.step.process;

import java.util.Map;
import java.util.Set;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/**
 * Handles the task that records whether experts and business people confirm the economic activity chosen for a cluster.
 * If they do not, the BPMN process returns to the step that describes the cluster.
 */
@Component
class ValidateActivityHandler implements FormHandler<ValidateActivityForm> {

    @Override
    public Set<String> neverPrefilled() {
        return Set.of("activityValidated", "whatToChange");
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ValidateActivityForm form) {
        return Map.of("activityValidated", form.activityValidated() == ValidateActivityForm.Answer.YES);
    }
}
