package org.hito.project.register;

import java.util.List;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Supplies the due dates of the open deliverables of projects in execution. They are shown to the initiative's team and the
 * project's working group.
 */
@Component
class DeliverableDeadlines implements DeadlineSource {

    private static final String OR_IN_GROUP =
            " OR :inWorkingGroups AND d.working_group = ANY (CAST((SELECT :workingGroups) AS uuid[]))";

    private final WorkingGroups groups;
    private final CurrentUser currentUser;

    DeliverableDeadlines(WorkingGroups groups, CurrentUser currentUser) {
        this.groups = groups;
        this.currentUser = currentUser;
    }

    @Override
    public String kind() {
        return "DELIVERABLE";
    }

    @Override
    public String rows() {
        // IS TRUE makes PostgreSQL hash the running projects once, instead of loading the project of every row.
        // OFFSET keeps it from checking the permissions of projects that have nothing due.
        return """
                SELECT md5(w.project::text || w.position::text)::uuid AS id, w.due_on AS day, w.deliverable || ' · ' || p.name AS title,
                  p.initiative, '/projects/' || p.id AS path, p.working_group
                FROM project_deliverable w CROSS JOIN LATERAL (SELECT * FROM project WHERE id = w.project OFFSET 0) p
                WHERE w.status = 'IN_PROGRESS' AND (w.project IN (SELECT id FROM project WHERE status = 'ACTIVE' AND gate = 'G3')) IS TRUE
                """;
    }

    @Override
    public String readers() {
        return TEAM_AND_AUDITORS + OR_IN_GROUP;
    }

    @Override
    public String owners() {
        return DIRECTOR_AND_PROFESSIONAL + OR_IN_GROUP;
    }

    @Override
    public boolean ownedOutsideTeams() {
        return !groups.groupsOf(currentUser.person()).isEmpty();
    }

    @Override
    public StatementSpec bind(StatementSpec statement) {
        List<UUID> mine = groups.groupsOf(currentUser.person());
        return statement.param("inWorkingGroups", !mine.isEmpty()).param("workingGroups", mine.toArray(UUID[]::new));
    }
}
