package org.hito.project.proposal;

import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.portfolio.ProjectSharing;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.project.register.ShortPathLimit;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.command.FormInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Creates a project and starts its process, which takes it to the first gate. */
@Component
public class ProposeProject {

    private static final String SHARED = "shared";

    private final Projects projects;
    private final WorkingGroups groups;
    private final ProjectAnswers answers;
    private final Processes processes;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final ProjectSharing sharing;
    private final ShortPathLimit limit;

    ProposeProject(
            Projects projects,
            WorkingGroups groups,
            ProjectAnswers answers,
            Processes processes,
            AuditLog auditLog,
            CurrentUser currentUser,
            ProjectSharing sharing,
            ShortPathLimit limit) {
        this.projects = projects;
        this.groups = groups;
        this.answers = answers;
        this.processes = processes;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.sharing = sharing;
        this.limit = limit;
    }

    /**
     * @param repeated the earlier project that it repeats, or null
     * @param beforeStart completes the project before its process starts
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Project execute(
            Proposal proposal,
            Map<String, String> gateAnswers,
            @Nullable Project repeated,
            FormInput input,
            Consumer<Project> beforeStart) {
        UUID group = proposal.workingGroup();
        if (group != null && !groups.locked(group).open()) {
            throw new StateConflict("problem.group-closed");
        }
        Project project = projects.add(proposal, currentUser.person());
        answers.put(project.id(), gateAnswers);
        if (repeated != null) {
            answers.put(
                    project.id(), Map.of(ProjectAnswers.REPEATS, repeated.id().toString()));
        }
        auditLog.record(ProjectAuditWriter.idea(
                        project, ProjectAuditWriter.budgeted(project, ProjectAuditEvents.PROPOSED))
                .with("answers", answers.of(project.id()))
                .with("reference", project.reference())
                .with("kind", project.idea().kind().name())
                .with("proposedAt", project.proposedAt().toString())
                .with("workingGroup", group == null ? null : group.toString())
                .with(ProjectPath.VARIABLE, project.isSmall() ? project.path().name() : null)
                .with("shortPathLimit", project.isSmall() ? limit.amount() : null)
                .with("data", input.data())
                .reference(input.form().reference()));
        if (input.raw().hasNonNull(SHARED)) {
            sharing.set(project, input.data().path(SHARED).asBoolean(false));
        }
        beforeStart.accept(project);
        processes.start(ProjectModels.GATING, project.id().toString(), ProjectModels.variables(project));
        return projects.get(project.id());
    }
}
