package org.hito.project.gate;

import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/** Says who may cancel a project: whoever decides its current gate, or the director where that is the council. */
@Component
class CancellationRule {

    private final GateDeciders deciders;
    private final RouteToGateDecider routing;
    private final GateDecisions decisions;
    private final TaskOperations tasks;
    private final CurrentUser currentUser;

    CancellationRule(
            GateDeciders deciders,
            RouteToGateDecider routing,
            GateDecisions decisions,
            TaskOperations tasks,
            CurrentUser currentUser) {
        this.deciders = deciders;
        this.routing = routing;
        this.decisions = decisions;
        this.tasks = tasks;
        this.currentUser = currentUser;
    }

    Permission permission(Project project) {
        return decider(project).permission(currentUser.person());
    }

    GateDeciders.Decider decider(Project project) {
        GateDeciders.Decider usual = deciders.of(project);
        return usual.rule() != GateRule.DIRECTOR && (routing.isForCouncil(project) || !hasReachedAGate(project))
                ? deciders.director(project)
                : usual;
    }

    /** An independent decider sees a project only from its first gate in Hito, which an imported one may not have reached. */
    private boolean hasReachedAGate(Project project) {
        return decisions.of(project.id()).stream().anyMatch(it -> !it.beforeGate())
                || tasks.isOpen(project.id().toString(), ProjectModels.DECISIONS);
    }
}
