package org.hito.project.small;

import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectStatus;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;

/** Reopens an approved small project's proposal, and with it the gate that funds it. Released money stays released. */
@CommandRoute(
        name = "change-project-amount",
        summary = "Reopen a small project's proposal to change its amount",
        page = "/projects/{id}/change-amount",
        may = "change-amount",
        errors = CommandRoute.Errors.ALL)
class ChangeSmallProjectAmount implements ButtonCommand<Project, None> {

    private final ProjectAccess access;
    private final Processes processes;
    private final TaskOperations tasks;
    private final AuditLog auditLog;

    ChangeSmallProjectAmount(ProjectAccess access, Processes processes, TaskOperations tasks, AuditLog auditLog) {
        this.access = access;
        this.processes = processes;
        this.tasks = tasks;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Project project) {
        return access.permissionToCorrect(project)
                .unless(
                        project.status() != ProjectStatus.ACTIVE,
                        () -> new StateConflict("problem.project-is." + project.status()))
                .unless(
                        !project.isSmall() || project.gate() != Gate.G4,
                        () -> new StateConflict("problem.amount-not-changeable"));
    }

    @Override
    public None execute(Project project) {
        auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.AMOUNT_REOPENED));
        if (!processes.sendMessage(
                "project.amount-reopened", ProjectModels.GATING, project.id().toString(), Map.of())) {
            throw StateConflict.harmless("problem.project-moved");
        }
        return None.NONE;
    }

    @Override
    public Redirect redirect(Project project, None result, Redirect standard) {
        return tasks.openInProjects(List.of(project.id())).stream()
                .filter(it -> it.form().equals(ProjectModels.SMALL_PROPOSAL))
                .findFirst()
                .map(it -> standard.to("/tasks/" + it.id()))
                .orElse(standard);
    }
}
