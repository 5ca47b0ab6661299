package org.hito.project.gate;

import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectStatus;
import org.springframework.stereotype.Component;

/** Says whether the current user may now reopen a cancelled project. */
@Component
class ReopeningRule {

    private final GateDecisions decisions;
    private final GateDeciders deciders;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final CurrentUser currentUser;
    private final CancellationRule cancellationRule;

    ReopeningRule(
            GateDecisions decisions,
            GateDeciders deciders,
            Initiatives initiatives,
            Bodies bodies,
            CurrentUser currentUser,
            CancellationRule cancellationRule) {
        this.decisions = decisions;
        this.deciders = deciders;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.currentUser = currentUser;
        this.cancellationRule = cancellationRule;
    }

    Permission permission(Project project) {
        Optional<GateDecision> cancellation =
                project.status() == ProjectStatus.KILLED ? decisions.cancellation(project.id()) : Optional.empty();
        if (cancellation.isEmpty()) {
            return Permission.granted().unless(true, () -> new StateConflict("problem.project-not-cancelled"));
        }
        Initiative initiative = initiatives.get(project.initiative());
        UUID person = currentUser.person();
        boolean decides = cancellation.get().item() == null
                ? (cancellation.get().beforeGate()
                                ? cancellationRule.decider(project)
                                : cancellationRule.orDirector(deciders.of(project), project))
                        .people()
                        .contains(person)
                : initiative.body() != null && bodies.chairedBy(person).contains(initiative.body());
        return Permission.granted()
                .unless(!decides, () -> new NotAllowed("problem.only-decider-reopens"))
                .and(initiative.status().workPermission());
    }
}
