package org.hito.project.portfolio;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores whether a project's summary may be shown to its council and in the cluster's document. */
@Component
public class ProjectSharing {

    static final String SHARED = "shared";

    private final JdbcClient jdbc;
    private final AuditLog auditLog;

    ProjectSharing(JdbcClient jdbc, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
    }

    /** Stores and logs the team's answer, unless it is the same as before. The caller checks the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void set(Project project, boolean shared) {
        int changed = jdbc.sql("""
                        INSERT INTO project_sharing (project, shared) VALUES (?, ?)
                        ON CONFLICT (project) DO UPDATE SET shared = excluded.shared WHERE project_sharing.shared <> excluded.shared
                        """).params(project.id(), shared).update();
        if (changed > 0) {
            auditLog.record(
                    ProjectAuditWriter.of(project, shared ? ProjectAuditEvents.SHARED : ProjectAuditEvents.NOT_SHARED)
                            .with(SHARED, shared));
        }
    }

    /** The projects for which nobody has answered, such as imported ones. They are not shared. */
    public List<UUID> unanswered(UUID initiative) {
        return jdbc.sql("""
                        SELECT id FROM project p
                        WHERE initiative = ? AND NOT EXISTS (SELECT 1 FROM project_sharing s WHERE s.project = p.id)
                        """).param(initiative).query(UUID.class).list();
    }
}
