package org.hito.workflow.migration;

import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;

/** A user task whose token ends with it if it is a catch-up task, because the process is already further on. */
class CatchUpBehavior extends UserTaskActivityBehavior {

    /** Marks a catch-up task. The priority is in the task's own row, so ordinary completions need no further query. */
    static final int PRIORITY = Integer.MAX_VALUE;

    CatchUpBehavior(UserTaskActivityBehavior standard) {
        super(standard.getTaskDecorator());
    }

    @Override
    public void doLeave(ActivityExecution execution) {
        boolean catchUp =
                Context.getCommandContext().getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream()
                        .anyMatch(it -> it.getPriority() == PRIORITY
                                && execution.getId().equals(it.getExecutionId()));
        if (catchUp) {
            execution.end(true);
        } else {
            super.doLeave(execution);
        }
    }
}
