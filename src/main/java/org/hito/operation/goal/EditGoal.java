package org.hito.operation.goal;

import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.node.JsonNodeFactory;

/** Changes a goal. Its links remain. */
@Order(0)
@CommandRoute(
        name = "define-goal",
        summary = "Change a regional goal",
        page = "/goals/{id}/edit",
        may = "edit",
        notice = "goal.saved")
@CommandForm(title = "goal.edit")
public class EditGoal implements FormCommand<Goal, Goal>, Edit<Goal> {

    private final Goals goals;

    EditGoal(Goals goals) {
        this.goals = goals;
    }

    @Override
    public Permission permission(Goal goal) {
        return goals.permission();
    }

    @Override
    public ChangeLog changes(Goal goal) {
        return ChangeLog.of(AuditStream.SYSTEM, GoalRecords.EDITED).about(goal.id());
    }

    @Override
    public FormPrefill prefill(Goal goal) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("code", goal.code())
                .put("title", goal.title())
                .put("source", goal.source().name())
                .put("reference", goal.reference()));
    }

    @Override
    public Goal execute(Goal goal, FormInput input) {
        DefineGoalForm form = input.validate(DefineGoalForm.class, answers -> goals.codeInUse(goal.id(), answers));
        return goals.save(GoalRecords.EDITED, form.toGoal(goal.id(), goal.retired()));
    }
}
