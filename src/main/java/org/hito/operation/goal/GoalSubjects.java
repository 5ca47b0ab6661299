package org.hito.operation.goal;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.project.register.ProjectList;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds a plan action, a project or an indicator by its id, and applies its read rule. */
@Component
@LocksInitiative("SELECT initiative FROM " + GoalSubjects.ALL + " it WHERE id = :id")
public class GoalSubjects implements SubjectLoader<GoalSubject> {

    static final String ALL = """
            (SELECT a.id, 'ACTION' AS kind, y.initiative, a.name AS title, y.status <> 'CLOSED' AND a.dropped_on IS NULL AS counts,
                    '/initiatives/' || y.initiative || '/years/' || y.year || '#action-' || a.id AS path
             FROM operation_action a JOIN operation_year y ON y.id = a.year
             UNION ALL SELECT id, 'PROJECT', initiative, name, status <> 'KILLED', '/projects/' || id FROM project_view
             UNION ALL SELECT id, 'INDICATOR', initiative, name, true, '/indicators/' || id FROM results_indicator_view)
            """;

    private static final String NOT_FOUND = "problem.goal-subject-not-found";

    private final JdbcClient jdbc;
    private final TeamAccess team;
    private final VisibleYears years;
    private final ProjectList projects;

    GoalSubjects(JdbcClient jdbc, TeamAccess team, VisibleYears years, ProjectList projects) {
        this.jdbc = jdbc;
        this.team = team;
        this.years = years;
        this.projects = projects;
    }

    /** Checks no permission. */
    GoalSubject load(UUID id) {
        return jdbc.sql("SELECT * FROM " + ALL + " it WHERE id = ?")
                .param(id)
                .query(Rows.of(GoalSubject.class))
                .optional()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Those of an initiative that can be linked now. The caller checks who may read them. */
    public List<GoalSubject> in(UUID initiative) {
        return jdbc.sql("SELECT * FROM " + ALL + " it WHERE initiative = ? AND counts ORDER BY kind, title")
                .param(initiative)
                .query(Rows.of(GoalSubject.class))
                .list();
    }

    public GoalSubject get(String id) {
        GoalSubject subject = load(Ids.of(id, NOT_FOUND));
        if (!isReadable(subject)) {
            throw new NotFound(NOT_FOUND);
        }
        return subject;
    }

    private boolean isReadable(GoalSubject subject) {
        if (subject.kind() == WorkKind.PROJECT) {
            return !projects.visibleAmong(List.of(subject.id())).isEmpty();
        }
        team.requireVisible(subject.initiative(), NOT_FOUND);
        return subject.kind() == WorkKind.INDICATOR || years.areReadable(subject.initiative());
    }

    @Override
    public GoalSubject find(Target target) {
        return get(target.text("id"));
    }

    @Override
    public String page(GoalSubject subject) {
        return subject.path();
    }

    @Override
    public String title(GoalSubject subject) {
        return subject.title();
    }

    @Override
    public UUID initiative(GoalSubject subject) {
        return subject.initiative();
    }
}
