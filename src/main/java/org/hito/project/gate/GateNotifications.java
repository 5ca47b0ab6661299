package org.hito.project.gate;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.initiative.TeamRole;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheets;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Tells others about a decision that one person has taken on a project. Council decisions appear on the start page instead. */
@Component
class GateNotifications {

    private final GateDecisions decisions;
    private final ProjectSheets sheets;
    private final InAppNotifications inAppNotifications;

    GateNotifications(GateDecisions decisions, ProjectSheets sheets, InAppNotifications inAppNotifications) {
        this.decisions = decisions;
        this.sheets = sheets;
        this.inAppNotifications = inAppNotifications;
    }

    void send(Project project, GateDecision decision) {
        GateRule rule = decision.rule();
        if (rule == null) {
            return;
        }
        if (rule != GateRule.DIRECTOR && rule != GateRule.NOBODY_ELSE) {
            tellDirector(project, decision);
        }
        if (decision.outcome() == GateOutcome.KILL) {
            tellCouncilsThatApproved(project, "project.cancelled");
        }
    }

    void reopened(Project project) {
        tellCouncilsThatApproved(project, "project.reopened");
    }

    private void tellDirector(Project project, GateDecision decision) {
        inAppNotifications.put(
                List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), project.initiative())),
                "project.gate-decided",
                Map.of(
                        "name",
                        project.name(),
                        "gate",
                        decision.gate().name(),
                        "gateOutcome",
                        decision.outcome().name(),
                        "grounds",
                        decision.grounds(),
                        "path",
                        "/projects/" + project.id()),
                project.initiative());
    }

    /** Without the reasons, because a council reads only what was submitted to it. */
    private void tellCouncilsThatApproved(Project project, String notice) {
        List<String> members = decisions.of(project.id()).stream()
                .filter(it -> it.outcome() == GateOutcome.GO)
                .flatMap(it -> Stream.ofNullable(it.item()))
                .flatMap(it -> sheets.ofItem(it).stream())
                .flatMap(sheet -> Stream.of("chair", "member").map(role -> InAppNotifications.key(role, sheet.body())))
                .distinct()
                .toList();
        inAppNotifications.put(
                members,
                notice,
                Map.of("name", project.name(), "path", "/projects/" + project.id()),
                project.initiative());
    }
}
