package org.hito.operation.goal;

import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/** Adds a goal to the promoter council's list. */
@Order(1)
@CommandRoute(
        name = "define-goal",
        summary = "Add a regional goal",
        page = "/goals/new",
        api = "POST /api/goals",
        status = HttpStatus.CREATED,
        back = "/goals",
        notice = "goal.saved")
@CommandForm(title = "goal.add", lead = "goal.add.lead", backLabel = "goal.list")
public class AddGoal implements FormCommand<None, Goal> {

    private final Goals goals;

    AddGoal(Goals goals) {
        this.goals = goals;
    }

    @Override
    public Permission permission(None none) {
        return goals.permission();
    }

    @Override
    public Permission precondition(None none) {
        return goals.belowLimit();
    }

    @Override
    public Goal execute(None none, FormInput input) {
        goals.lockList();
        UUID id = UUID.randomUUID();
        DefineGoalForm form = input.validate(DefineGoalForm.class, answers -> goals.codeInUse(id, answers));
        return goals.save(GoalRecords.ADDED, form.toGoal(id, false));
    }

    @Override
    public String location(Goal goal) {
        return "/api" + goal.path();
    }
}
