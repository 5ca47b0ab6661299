package org.hito.workflow.migration;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.bpmn.behavior.BoundaryEventActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;

/**
 * Makes the process path end when a catch-up task is completed, because the process is already further ahead. A catch-up
 * task is a step that a model migration has added before the current one.
 */
final class CatchUpBehavior {

    /** Marks a catch-up task. The priority is in the task's own row, so ordinary completions need no further query. */
    static final int PRIORITY = Integer.MAX_VALUE;

    private final Supplier<CatchUpTasks> catchUp;

    CatchUpBehavior(Supplier<CatchUpTasks> catchUp) {
        this.catchUp = catchUp;
    }

    final class OfTask extends UserTaskActivityBehavior {

        OfTask(UserTaskActivityBehavior standard) {
            super(standard.getTaskDecorator());
        }

        @Override
        public void doLeave(ActivityExecution execution) {
            if (!ends((ExecutionEntity) execution, it -> execution.getId().equals(it.getExecutionId()))) {
                super.doLeave(execution);
            }
        }
    }

    final class OfBoundaryEvent extends BoundaryEventActivityBehavior {

        @Override
        public void doLeave(ActivityExecution execution) {
            String host = execution.getActivity().getEventScope().getId();
            Predicate<TaskEntity> interrupted = it -> it.isDeleted()
                    && host.equals(it.getTaskDefinitionKey())
                    && execution.getProcessInstanceId().equals(it.getProcessInstanceId());
            if (!ends((ExecutionEntity) execution, interrupted)) {
                super.doLeave(execution);
            }
        }
    }

    /** False if the task that has just ended is no catch-up task. */
    private boolean ends(ExecutionEntity execution, Predicate<TaskEntity> ended) {
        Optional<TaskEntity> task =
                Context.getCommandContext().getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream()
                        .filter(it -> it.getPriority() == PRIORITY && ended.test(it))
                        .findFirst();
        if (task.isEmpty()) {
            return false;
        }
        catchUp.get()
                .advance(
                        execution.getProcessInstanceId(),
                        execution.getProcessDefinitionId(),
                        task.get().getTaskDefinitionKey(),
                        execution.getActivityId());
        // When the only token gets company, the engine moves it to a new execution.
        boolean moved = execution.isProcessInstanceExecution() && execution.hasChildren();
        (moved ? execution.getReplacedBy() : execution).end(true);
        return true;
    }
}
