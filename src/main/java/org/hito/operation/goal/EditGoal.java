package org.hito.operation.goal;

import org.hito.command.CommandRoute;
import org.hito.operation.OperationAuditEvents;
import org.hito.register.EditRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.springframework.core.annotation.Order;

/** Changes a regional goal. The actions, projects and indicators that are linked to it stay linked. */
@Order(0)
@CommandRoute(
        name = "define-goal",
        summary = "Change a regional goal",
        page = "/goals/{id}/edit",
        may = "edit",
        notice = "goal.saved")
@CommandForm(title = "goal.edit")
class EditGoal extends EditRecord<Goal> {

    EditGoal(Register<Goal> goals) {
        super(goals, OperationAuditEvents.GOAL_EDITED);
    }

    @Override
    public String title(Goal goal) {
        return goal.label();
    }
}
