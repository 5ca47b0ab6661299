package org.hito.project.gate;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.council.condition.ReinstateConditions;
import org.hito.platform.Permission;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModelFeatures;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.workflow.engine.Processes;

/**
 * Reopens a cancelled project without releasing money: at its gate (stage review) if it had reached it, and otherwise at the start of
 * its stage. The person who decides that gate may do so. If the council rejected the project, its chair reopens it and the council votes again.
 */
@CommandRoute(
        name = "reopen-project",
        summary = "Reopen a cancelled project, with reasons",
        page = "/projects/{id}/reopen",
        may = "reopen",
        notice = "project.reopened")
class ReopenProject implements InputCommand<Project, ReasonRequest, None> {

    private final Projects projects;
    private final ReopeningRule rule;
    private final GateDecisions decisions;
    private final ProjectSheets sheets;
    private final ReinstateConditions conditions;
    private final Processes processes;
    private final LeaveShortPath leaveShortPath;
    private final ProjectModelFeatures features;
    private final AuditLog auditLog;
    private final GateNotifications notifications;

    ReopenProject(
            Projects projects,
            ReopeningRule rule,
            GateDecisions decisions,
            ProjectSheets sheets,
            ReinstateConditions conditions,
            Processes processes,
            LeaveShortPath leaveShortPath,
            ProjectModelFeatures features,
            AuditLog auditLog,
            GateNotifications notifications) {
        this.projects = projects;
        this.rule = rule;
        this.decisions = decisions;
        this.sheets = sheets;
        this.conditions = conditions;
        this.processes = processes;
        this.leaveShortPath = leaveShortPath;
        this.features = features;
        this.auditLog = auditLog;
        this.notifications = notifications;
    }

    @Override
    public Permission permission(Project project) {
        return rule.permission(project);
    }

    @Override
    public None execute(Project cancelled, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        UUID id = cancelled.id();
        // Otherwise cancelling and reopening would shed the council's conditions.
        GateDecision cancellation = decisions.last(id);
        conditions.droppedSince(sheets.items(id), cancellation.at());
        Project project = projects.change(id, it -> {
            it.reopen();
            return it;
        });
        auditLog.record(ProjectAuditWriter.moved(project, ProjectAuditEvents.REOPENED)
                .with("gate", project.gate().name())
                .with("grounds", grounds));
        notifications.reopened(project);
        if (project.isSmall() && !features.hasShortPath()) {
            project = leaveShortPath.execute(id);
        }
        Map<String, Object> facts = ProjectModels.variables(project);
        if (cancellation.beforeGate() && project.gate() == Gate.G0) {
            // A chamber's own review may come before the first stage.
            processes.start(ProjectModels.GATING, id.toString(), facts);
        } else {
            processes.startAt(
                    ProjectModels.stageOf(project.path(), project.gate()), ProjectModels.GATING, id.toString(), facts);
        }
        return None.NONE;
    }
}
