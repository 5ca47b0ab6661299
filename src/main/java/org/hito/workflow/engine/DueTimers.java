package org.hito.workflow.engine;

import java.util.Date;
import java.util.List;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.jobexecutor.JobHandler;
import org.camunda.bpm.engine.impl.jobexecutor.TimerCatchIntermediateEventJobHandler;
import org.camunda.bpm.engine.impl.jobexecutor.TimerDeclarationImpl;
import org.camunda.bpm.engine.impl.jobexecutor.TimerExecuteNestedActivityJobHandler;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TimerEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.util.ClockUtil;

/**
 * Camunda job handlers that recalculate a timer's due date before firing it. The engine holds only a copy of that date,
 * and the original in Hito's records may have changed. Repeating timers and jobs run by hand are not checked.
 */
final class DueTimers {

    private DueTimers() {}

    @SuppressWarnings("rawtypes")
    static List<JobHandler> handlers() {
        return List.of(new BoundaryTimerHandler(), new IntermediateTimerHandler());
    }

    private static void mustBeDue(String element, ExecutionEntity execution, CommandContext context) {
        if (Context.getJobExecutorContext() == null
                || !(context.getCurrentJob() instanceof TimerEntity timer)
                || timer.getRepeat() != null) {
            return;
        }
        ActivityImpl activity = execution.getProcessDefinition().findActivity(element);
        TimerDeclarationImpl declared = TimerDeclarationImpl.getDeclarationsForScope(activity.getEventScope())
                .get(element);
        if (declared != null) {
            // A duration counts from the creation of the timer, not from now.
            declared.resolveAndSetDuedate(execution, timer, true);
            Date due = timer.getDuedate();
            if (due.after(ClockUtil.getCurrentTime())) {
                throw new NotYetDue(due);
            }
        }
    }

    private static class BoundaryTimerHandler extends TimerExecuteNestedActivityJobHandler {

        @Override
        public void execute(
                TimerJobConfiguration timer, ExecutionEntity execution, CommandContext context, String tenant) {
            mustBeDue(timer.getTimerElementKey(), execution, context);
            super.execute(timer, execution, context, tenant);
        }
    }

    private static class IntermediateTimerHandler extends TimerCatchIntermediateEventJobHandler {

        @Override
        public void execute(
                TimerJobConfiguration timer, ExecutionEntity execution, CommandContext context, String tenant) {
            mustBeDue(timer.getTimerElementKey(), execution, context);
            super.execute(timer, execution, context, tenant);
        }
    }
}
