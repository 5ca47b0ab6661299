package org.hito.creation.step.process;

import java.util.Map;
import java.util.Set;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;

/** A no sends the activity back to its characterisation. */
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
