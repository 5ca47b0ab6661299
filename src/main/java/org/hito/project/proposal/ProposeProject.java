package org.hito.project.proposal;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Creates a project and starts its process, which takes it to the first gate. */
@Component
class ProposeProject {

    private final Projects projects;
    private final WorkingGroups groups;
    private final ProjectAnswers answers;
    private final Processes processes;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;

    ProposeProject(
            Projects projects,
            WorkingGroups groups,
            ProjectAnswers answers,
            Processes processes,
            AuditLog auditLog,
            CurrentUser currentUser) {
        this.projects = projects;
        this.groups = groups;
        this.answers = answers;
        this.processes = processes;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
    }

    /** @param data the submitted form data, which is stored as a record */
    @Transactional(propagation = Propagation.MANDATORY)
    Project execute(Proposal proposal, Map<String, String> gateAnswers, DeployedForm form, ObjectNode data) {
        UUID group = proposal.workingGroup();
        if (group != null && !groups.locked(group).open()) {
            throw new StateConflict("problem.group-closed");
        }
        Project project = projects.add(proposal, currentUser.person());
        answers.put(project.id(), gateAnswers);
        auditLog.record(
                ProjectAuditWriter.idea(project, ProjectAuditWriter.budgeted(project, ProjectAuditEvents.PROPOSED))
                        .with("answers", answers.of(project.id()))
                        .with("reference", project.reference())
                        .with("kind", project.idea().kind().name())
                        .with("proposedAt", project.proposedAt().toString())
                        .with("workingGroup", group == null ? null : group.toString())
                        .with("data", data)
                        .reference(form.reference()));
        String key = project.id().toString();
        processes.start(
                ProjectModels.GATING,
                key,
                Map.of("initiativeId", project.initiative().toString()));
        return projects.get(project.id());
    }
}
