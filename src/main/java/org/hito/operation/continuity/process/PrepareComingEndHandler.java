package org.hito.operation.continuity.process;

import java.util.Map;
import java.util.UUID;
import org.hito.operation.continuity.BackingPreparations;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Stores the director's answer on how the initiative will continue after a policy, plan or government that backs it ends. */
@Component
class PrepareComingEndHandler implements FormHandler<PrepareComingEndForm> {

    private final BackingPreparations preparations;

    PrepareComingEndHandler(BackingPreparations preparations) {
        this.preparations = preparations;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, PrepareComingEndForm form) {
        preparations.prepareFromTask(UUID.fromString(task.businessKey()), form.prepared());
        return Map.of();
    }
}
