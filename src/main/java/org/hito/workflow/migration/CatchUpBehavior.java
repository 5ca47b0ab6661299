package org.hito.workflow.migration;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.impl.bpmn.behavior.BoundaryEventActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.SubProcessActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;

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
            Predicate<TaskEntity> interrupted =
                    endedWithin(execution, (ScopeImpl) execution.getActivity().getEventScope());
            boolean onlyCatchUp = cachedTasks().filter(interrupted).allMatch(it -> it.getPriority() == PRIORITY);
            if (!onlyCatchUp || !ends((ExecutionEntity) execution, interrupted)) {
                super.doLeave(execution);
            }
        }
    }

    /** An embedded subprocess that was entered only for its catch-up tasks ends with the last of them. */
    final class OfSubProcess extends SubProcessActivityBehavior {

        @Override
        public void doLeave(ActivityExecution execution) {
            boolean caughtUp = cachedTasks()
                    .filter(endedWithin(execution, (ScopeImpl) execution.getActivity()))
                    .anyMatch(it -> it.getPriority() == PRIORITY);
            if (caughtUp
                    && catchUp.get()
                            .isMainFlowElsewhere(
                                    execution.getProcessInstanceId(),
                                    execution.getProcessDefinitionId(),
                                    execution.getActivity().getId())) {
                execution.end(true);
            } else {
                super.doLeave(execution);
            }
        }
    }

    private static Predicate<TaskEntity> endedWithin(ActivityExecution execution, ScopeImpl scope) {
        return it -> it.isDeleted()
                && execution.getProcessInstanceId().equals(it.getProcessInstanceId())
                && (scope.getId().equals(it.getTaskDefinitionKey())
                        || scope.findActivity(it.getTaskDefinitionKey()) != null);
    }

    private static Stream<TaskEntity> cachedTasks() {
        return Context.getCommandContext().getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream();
    }

    /** False if the task that has just ended is no catch-up task. */
    private boolean ends(ExecutionEntity execution, Predicate<TaskEntity> ended) {
        Optional<TaskEntity> task = cachedTasks()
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
