package org.hito.operation.commentary;

import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Enforces the rules for comments on the management report: only an initiative's director writes them, and there is at
 * most one for each cut-off date.
 */
@Component
class ReportCommentRules {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final JdbcClient jdbc;

    ReportCommentRules(Initiatives initiatives, InitiativeAccess access, JdbcClient jdbc) {
        this.initiatives = initiatives;
        this.access = access;
        this.jdbc = jdbc;
    }

    Permission permission(StoredRow comment) {
        Initiative initiative = initiatives.get(comment.initiative());
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission());
    }

    List<FieldError> duplicate(StoredRow comment, Answers answers) {
        return jdbc.sql("SELECT 1 FROM operation_report_comment WHERE initiative = ? AND id <> ? AND day::text = ?")
                .params(comment.initiative(), comment.id(), answers.text("day").orElse(""))
                .query((row, index) -> new FieldError("day", "option", Map.of("kind", "report-cut-off")))
                .list();
    }
}
