package org.hito.operation.goal;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Makes a retired regional goal active again. */
@CommandRoute(
        name = "restore-goal",
        summary = "Restore a retired regional goal",
        page = "/goals/{id}/restore",
        may = "restore",
        notice = "goal.restored",
        errors = CommandRoute.Errors.ALL)
class RestoreGoal implements ButtonCommand<Goal, Goal> {

    private final Goals goals;

    RestoreGoal(Goals goals) {
        this.goals = goals;
    }

    @Override
    public Permission permission(Goal goal) {
        return goals.permission()
                .unless(!goal.retired(), () -> StateConflict.harmless("problem.goal-active"))
                .and(goals.belowLimit());
    }

    @Override
    public Goal execute(Goal goal) {
        return goals.setRetired(goal, false);
    }
}
