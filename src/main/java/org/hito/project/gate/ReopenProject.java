package org.hito.project.gate;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.condition.ReinstateConditions;
import org.hito.initiative.InitiativeLocks;
import org.hito.platform.Permission;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.workflow.engine.Processes;

/**
 * Reopens a cancelled project at the gate (stage review) that cancelled it, without releasing money. The person who
 * decides that gate may do so. If the council rejected the project, its chair reopens it and the council votes again.
 */
@CommandRoute(
        name = "reopen-project",
        summary = "Reopen a project that was cancelled at a gate, with reasons",
        page = "/projects/{id}/reopen",
        may = "reopen",
        notice = "project.reopened")
class ReopenProject
        implements InputCommand<Project, ReasonRequest, None>, SubjectLoader<Project>, ApiView<Project, ProjectView> {

    private final Projects projects;
    private final ProjectAccess access;
    private final ReopeningRule rule;
    private final GateDecisions decisions;
    private final ProjectSheets sheets;
    private final ReinstateConditions conditions;
    private final InitiativeLocks locks;
    private final Processes processes;
    private final ReadProject read;
    private final AuditLog auditLog;

    ReopenProject(
            Projects projects,
            ProjectAccess access,
            ReopeningRule rule,
            GateDecisions decisions,
            ProjectSheets sheets,
            ReinstateConditions conditions,
            InitiativeLocks locks,
            Processes processes,
            ReadProject read,
            AuditLog auditLog) {
        this.projects = projects;
        this.access = access;
        this.rule = rule;
        this.decisions = decisions;
        this.sheets = sheets;
        this.conditions = conditions;
        this.locks = locks;
        this.processes = processes;
        this.read = read;
        this.auditLog = auditLog;
    }

    @Override
    public Project find(Target target) {
        return access.visible(target.id("problem.project-not-found"));
    }

    /** Locks the initiative, so that it cannot close while one of its projects is being reopened. */
    @Override
    public Project lock(Target target) {
        Project project = find(target);
        locks.lock(project.initiative());
        return projects.get(project.id());
    }

    @Override
    public String page(Project project) {
        return "/projects/" + project.id();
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
        conditions.droppedSince(sheets.items(id), decisions.last(id).at());
        Project project = projects.change(id, it -> {
            it.reopen();
            return it;
        });
        auditLog.record(ProjectAuditWriter.moved(project, "project.reopened")
                .with("gate", project.gate().name())
                .with("grounds", grounds));
        processes.startAt(
                ProjectModels.stageOf(project.gate()),
                ProjectModels.GATING,
                id.toString(),
                Map.of("initiativeId", project.initiative().toString()));
        return None.NONE;
    }

    @Override
    public ProjectView view(Project project) {
        return read.view(project);
    }
}
