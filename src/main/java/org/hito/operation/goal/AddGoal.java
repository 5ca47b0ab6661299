package org.hito.operation.goal;

import java.util.Map;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/** Adds a regional goal, such as one of a development plan, to the list that the promoter council maintains. */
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
public class AddGoal extends AddRecord<None, Goal> {

    private final Goals goals;

    AddGoal(Register<Goal> register, Goals goals) {
        super(register, none -> Map.of());
        this.goals = goals;
    }

    @Override
    public Permission precondition(None none) {
        return goals.belowLimit();
    }

    @Override
    public String location(Goal goal) {
        return "/api" + goal.path();
    }
}
