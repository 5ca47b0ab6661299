package org.hito.project.gate;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.Projects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Resumes a project that is on hold, at the director's request or because the hold has expired. */
@Component
public class ResumeProject {

    private final Projects projects;
    private final AuditLog auditLog;

    ResumeProject(Projects projects, AuditLog auditLog) {
        this.projects = projects;
        this.auditLog = auditLog;
    }

    /** Ends the hold early, with the director's reason. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, String grounds) {
        resumed(id, grounds);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    void ifHeld(UUID id) {
        if (projects.get(id).status() == ProjectStatus.HELD) {
            resumed(id, null);
        }
    }

    private void resumed(UUID id, @Nullable String grounds) {
        Project project = projects.change(id, it -> {
            it.resume();
            return it;
        });
        auditLog.record(ProjectAuditWriter.moved(project, ProjectAuditEvents.RESUMED)
                .with("gate", project.gate().name())
                .with("grounds", grounds));
    }
}
