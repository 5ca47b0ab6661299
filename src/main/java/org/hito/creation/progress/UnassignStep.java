package org.hito.creation.progress;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.workflow.teamwork.StepTodos;
import org.springframework.http.HttpStatus;

/** Gives an assigned step back to the whole team. */
@CommandRoute(
        name = "unassign-step",
        summary = "Leave a step of a phase without a responsible person; for the director",
        page = "/initiatives/{id}/steps/{step}/unassign",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "phase.unassigned")
class UnassignStep implements ButtonCommand<TeamStep, None> {

    private final InitiativeAccess access;
    private final StepTodos todos;

    UnassignStep(InitiativeAccess access, StepTodos todos) {
        this.access = access;
        this.todos = todos;
    }

    @Override
    public Permission permission(TeamStep step) {
        return access.permission(step.initiative(), TeamRole.DIRECTOR)
                .and(step.initiative().status().workPermission());
    }

    @Override
    public None execute(TeamStep step) {
        todos.unassign(step.initiative().id(), step.step().form());
        return None.NONE;
    }
}
