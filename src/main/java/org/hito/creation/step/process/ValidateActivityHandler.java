package org.hito.creation.step.process;

import java.util.Map;
import java.util.Set;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;

/** Handles the validation of the economic activity. A "no" returns the process to the step that characterises it. */
@Component
class ValidateActivityHandler implements FormHandler<ValidateActivityForm> {

    @Override
    public Set<String> decidedAnew() {
        return Set.of("activityValidated", "whatToChange");
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ValidateActivityForm form) {
        return Map.of("activityValidated", form.activityValidated() == ValidateActivityForm.Answer.YES);
    }
}
