package org.hito.operation.goal;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * Retires a regional goal, so that it is left out of the report and no more work can be linked to it. Its page and its
 * existing links remain.
 */
@CommandRoute(
        name = "retire-goal",
        summary = "Retire a regional goal",
        page = "/goals/{id}/retire",
        may = "retire",
        notice = "goal.retired",
        errors = CommandRoute.Errors.ALL)
class RetireGoal implements ButtonCommand<Goal, Goal> {

    private final Goals goals;

    RetireGoal(Goals goals) {
        this.goals = goals;
    }

    @Override
    public Permission permission(Goal goal) {
        return goals.permission().unless(goal.retired(), () -> StateConflict.harmless("problem.goal-retired"));
    }

    @Override
    public Goal execute(Goal goal) {
        return goals.setRetired(goal, true);
    }
}
