package org.hito.project.portfolio;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.Spendings;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.project.register.MacroProjects;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectStage;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Lists the projects that the current user may open, together with those whose shared summary they read. */
@Component
public class Portfolio {

    private static final int CARDS = 12;

    /** The conflicts are a parameter, because planning their view takes longer than reading the list. */
    private static final String MAY_OPEN = ProjectAccess.seen("i.id = ANY (:conflicts)");

    private static final String LISTED = "(" + MAY_OPEN + " OR " + SharedSummaries.FOR_COUNCIL + ")";

    /** What the user may not read is null here, so that no order, search or total gives it away. */
    private static final String SELECT = """
            SELECT p.id, p.name, p.initiative, i.name AS initiative_name, i.exclusion IS NOT NULL AS trial, p.kind, %s AS stage,
              p.status, p.proposed_at, f.budget, s.shared IS TRUE AS shared,
              CASE WHEN may.open THEN p.reference END AS details_reference,
              CASE WHEN may.open THEN p.gate END AS details_gate,
              CASE WHEN may.open THEN p.path END AS details_path,
              CASE WHEN may.open THEN %s END AS details_released,
              CASE WHEN may.open THEN %s END AS details_spent,
              CASE WHEN may.open THEN p.held_until END AS details_held_until,
              CASE WHEN may.open THEN p.proposed_at END AS details_proposed_at,
              CASE WHEN may.work OR may.summary THEN f.pledged END AS funding_pledged,
              CASE WHEN may.work OR may.summary THEN f.applied END AS funding_applied,
              CASE WHEN may.work OR may.summary THEN f.to_finance END AS funding_to_finance,
              CASE WHEN may.work OR may.summary THEN f.score END AS score,
              CASE WHEN may.work OR may.summary THEN f.score_gate END AS score_gate
            FROM project p CROSS JOIN LATERAL (SELECT %s AS open, %s AS work, %s AS summary OFFSET 0) may
            JOIN initiative_view i ON i.id = p.initiative LEFT JOIN project_sharing s ON s.project = p.id %s
            WHERE :any AND (may.open OR may.summary)
            """.formatted(
                    ProjectList.STAGE,
                    ProjectList.RELEASED,
                    Spendings.totalQuery("p.id"),
                    MAY_OPEN,
                    ProjectAccess.WORKS_ON,
                    SharedSummaries.FOR_COUNCIL,
                    ProjectFigures.JOIN);

    private static final Rows<PortfolioRow> ROW = Rows.of(PortfolioRow.class);

    private final JdbcClient jdbc;
    private final SharedSummaries summaries;
    private final InitiativeChoices choices;
    private final MacroProjects macro;

    Portfolio(JdbcClient jdbc, SharedSummaries summaries, InitiativeChoices choices, MacroProjects macro) {
        this.jdbc = jdbc;
        this.summaries = summaries;
        this.choices = choices;
        this.macro = macro;
    }

    /** For the list page, newest first. */
    public SqlSource<PortfolioRow> source(ProjectFilter filter) {
        return source(SELECT, filter);
    }

    /** For the API, which lists only the projects that the user may open. */
    public PageOf<ListedProject> page(ProjectFilter filter, @Nullable String after, int limit) {
        return source(SELECT + " AND may.open", filter)
                .page(after, limit)
                .map(it -> ListedProject.of(it, macro.is(it.budget())));
    }

    private SqlSource<PortfolioRow> source(String select, ProjectFilter filter) {
        return SqlSource.of(jdbc, select + ProjectList.conditions(filter), ROW)
                .bind(it -> bind(it, filter))
                .descending(SortKey.time("proposed_at"));
    }

    /** @param more whether the stage has older projects than these */
    public record BoardColumn(ProjectStage stage, List<PortfolioRow> cards, boolean more) {}

    /** The newest projects of every stage. It uses one statement, because planning takes longer than executing. */
    public List<BoardColumn> board(ProjectFilter filter) {
        List<PortfolioRow> rows = bind(
                        jdbc.sql("""
                        SELECT r.* FROM unnest(CAST(:stages AS text[])) AS asked (stage)
                        CROSS JOIN LATERAL (%s AND %s = asked.stage ORDER BY p.proposed_at DESC, p.id DESC LIMIT %d) r
                        ORDER BY r.proposed_at DESC, r.id DESC
                        """.formatted(SELECT + ProjectList.conditions(filter), ProjectList.STAGE, CARDS + 1)),
                        filter)
                .param(
                        "stages",
                        Stream.of(ProjectStage.values()).map(Enum::name).toArray(String[]::new))
                .query(ROW)
                .list();
        return Stream.of(ProjectStage.values()).map(it -> column(it, rows)).toList();
    }

    private static BoardColumn column(ProjectStage stage, List<PortfolioRow> rows) {
        List<PortfolioRow> cards =
                rows.stream().filter(it -> it.stage() == stage).toList();
        return new BoardColumn(stage, cards.subList(0, Math.min(CARDS, cards.size())), cards.size() > CARDS);
    }

    /** The row of a project that the user may open. It is null if the project's initiative was annulled. */
    public @Nullable PortfolioRow of(Project project) {
        return summaries
                .bind(jdbc.sql(SELECT + " AND p.id = :id"))
                .param("id", project.id())
                .query(ROW)
                .optional()
                .orElse(null);
    }

    /**
     * Counts the projects that the list leaves out, in the initiatives where the user has a seat or a working group. It takes no
     * other filter, which would tell something about them. {@code IS TRUE} prevents a join, which would fetch the projects one by one.
     *
     * @param initiative null for all of those initiatives
     */
    public int countOthers(@Nullable UUID initiative) {
        return summaries
                .bind(jdbc.sql("""
                        SELECT count(*) FROM project p
                        WHERE NOT :all AND cardinality(:bodies) + cardinality(:groups) > 0 AND (p.initiative IN (
                            SELECT i.id FROM initiative_view i WHERE i.exclusion IS DISTINCT FROM 'ANNULLED'
                              AND (i.body = ANY (:bodies) OR i.advisory_body = ANY (:bodies)
                                OR i.id IN (SELECT initiative FROM project_group WHERE id = ANY (CAST((SELECT :groups) AS uuid[])))))) IS TRUE
                          AND %s IS NOT TRUE
                        """.formatted(LISTED) + (initiative == null ? "" : " AND p.initiative = :initiative")))
                .param("initiative", initiative)
                .query(Integer.class)
                .single();
    }

    /** The initiatives that have a project in the list. A join would compare each initiative with all projects. */
    public InitiativeChoice initiativeChoices(@Nullable UUID chosen, @Nullable String called) {
        return choices.of(
                "EXISTS (SELECT 1 FROM project p WHERE p.initiative = i.id AND " + LISTED + ") IS TRUE",
                summaries::bind,
                chosen,
                called);
    }

    private StatementSpec bind(StatementSpec statement, ProjectFilter filter) {
        return ProjectList.bind(summaries.bind(statement), filter);
    }
}
