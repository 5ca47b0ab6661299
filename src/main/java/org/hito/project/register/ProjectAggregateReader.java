package org.hito.project.register;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Loads projects with all their child lists in one SQL statement. The repository, which stores them, would run one query per
 * list.
 */
@Component
class ProjectAggregateReader {

    private static final String READ = """
            SELECT p.*,
              (SELECT coalesce(json_agg(json_build_object('purpose', x.purpose, 'label', x.label, 'amount', x.amount,
                  'releasedAt', x.released_at) ORDER BY x.position), '[]')
                FROM project_part x WHERE x.project = p.id) AS parts,
              (SELECT coalesce(json_agg(json_build_object('result', x.result, 'indicator', x.indicator, 'baseline', x.baseline,
                  'target', x.target, 'measured', x.measured, 'comment', x.comment) ORDER BY x.position), '[]')
                FROM project_result x WHERE x.project = p.id) AS results,
              (SELECT coalesce(json_agg(json_build_object('deliverable', x.deliverable, 'owner', x.owner, 'startsOn', x.starts_on,
                  'dueOn', x.due_on, 'status', x.status, 'progress', x.progress, 'deviation', x.deviation) ORDER BY x.position), '[]')
                FROM project_deliverable x WHERE x.project = p.id) AS deliverables,
              (SELECT coalesce(json_agg(json_build_object('name', x.name, 'kind', x.kind, 'part', x.part) ORDER BY x.position), '[]')
                FROM project_partner x WHERE x.project = p.id) AS partners,
              (SELECT coalesce(json_agg(json_build_object('contributor', x.contributor, 'kind', x.kind, 'form', x.form,
                  'amount', x.amount, 'description', x.description) ORDER BY x.position), '[]')
                FROM project_contribution x WHERE x.project = p.id) AS contributions,
              (SELECT coalesce(json_agg(json_build_object('condition', x.condition, 'text', x.text) ORDER BY x.position), '[]')
                FROM project_stop x WHERE x.project = p.id) AS stops
            FROM project p WHERE p.id = ANY (?)
            """;

    private static final Rows<Outline> OUTLINE = Rows.of(Outline.class);
    private static final Rows<Idea> IDEA = Rows.of(Idea.class);
    private static final Rows<ProjectState> COURSE = Rows.of(ProjectState.class);

    private final JdbcClient jdbc;

    ProjectAggregateReader(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    private record Outline(
            UUID id,
            String reference,
            UUID initiative,
            @Nullable UUID workingGroup,
            UUID proposer,
            Instant proposedAt,
            List<BudgetPart> parts,
            List<ExpectedResult> results,
            List<Deliverable> deliverables,
            List<Partner> partners,
            List<PromisedContribution> contributions,
            List<SpendingStop> stops,
            Integer version) {}

    List<Project> all(Collection<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : jdbc.sql(READ)
                        .param(ids.toArray(UUID[]::new))
                        .query(ProjectAggregateReader::project)
                        .list();
    }

    private static Project project(ResultSet row, int n) throws SQLException {
        Outline it = OUTLINE.mapRow(row, n);
        return new Project(
                it.id(),
                it.reference(),
                it.initiative(),
                it.workingGroup(),
                IDEA.mapRow(row, n),
                it.proposer(),
                it.proposedAt(),
                COURSE.mapRow(row, n),
                earlier(row),
                it.parts(),
                it.results(),
                it.deliverables(),
                it.partners(),
                it.contributions(),
                it.stops(),
                it.version());
    }

    private static @Nullable EarlierGates earlier(ResultSet row) throws SQLException {
        String gate = row.getString("earlier_gate");
        return gate == null
                ? null
                : new EarlierGates(
                        Gate.valueOf(gate),
                        row.getObject("earlier_decided_on", LocalDate.class),
                        row.getString("earlier_decided_by"),
                        row.getString("earlier_minutes"));
    }
}
