package org.hito.council.round.process;

import java.util.Map;
import java.util.UUID;
import org.hito.council.round.lifecycle.CallAgain;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task in which the chair or secretary calls a new vote after a round had no eligible voters left. */
@Component
class CallAgainHandler implements FormHandler<CallAgainForm> {

    private final CallAgain callAgain;

    CallAgainHandler(CallAgain callAgain) {
        this.callAgain = callAgain;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, CallAgainForm form) {
        callAgain.execute(UUID.fromString(task.businessKey()), form.situation(), form.grounds());
        return Map.of();
    }
}
