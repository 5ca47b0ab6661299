package org.hito.project.gate;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Puts a small project on the full path, because it has outgrown the limit or the model no longer has a short one. */
@Component
public class LeaveShortPath {

    private final Projects projects;
    private final AuditLog auditLog;

    LeaveShortPath(Projects projects, AuditLog auditLog) {
        this.projects = projects;
        this.auditLog = auditLog;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public Project execute(UUID id) {
        return projects.change(id, project -> {
            project.leaveShortPath();
            auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.LEFT_SHORT_PATH)
                    .with("projectPath", project.path().name()));
            return project;
        });
    }
}
