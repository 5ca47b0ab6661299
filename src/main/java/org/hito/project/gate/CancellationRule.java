package org.hito.project.gate;

import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.project.register.DecidedProjects;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.springframework.stereotype.Component;

/** Says who may cancel a project: whoever decides its current gate, or the director where that is the council. */
@Component
class CancellationRule {

    private final GateDeciders deciders;
    private final RouteToGateDecider routeToGateDecider;
    private final CurrentUser currentUser;
    private final DecidedProjects decidedProjects;

    CancellationRule(
            GateDeciders deciders,
            RouteToGateDecider routeToGateDecider,
            CurrentUser currentUser,
            DecidedProjects decidedProjects) {
        this.deciders = deciders;
        this.routeToGateDecider = routeToGateDecider;
        this.currentUser = currentUser;
        this.decidedProjects = decidedProjects;
    }

    Permission permission(Project project) {
        return decider(project).permission(currentUser.person());
    }

    GateDeciders.Decider decider(Project project) {
        GateDeciders.Decider usual = deciders.of(project);
        return usual.rule() != GateRule.DIRECTOR && routeToGateDecider.isForCouncil(project)
                ? deciders.director(project)
                : orDirector(usual, project);
    }

    /** An independent decider sees a project only from the first gate that is put to them. Until then the director acts. */
    GateDeciders.Decider orDirector(GateDeciders.Decider decider, Project project) {
        boolean seesIt = decider.rule() == GateRule.DIRECTOR
                || decider.rule() == GateRule.NOBODY_ELSE
                || decider.people().stream()
                        .anyMatch(it -> decidedProjects.by(it).contains(project.id()));
        return seesIt ? decider : deciders.director(project);
    }
}
