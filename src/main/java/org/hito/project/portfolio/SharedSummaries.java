package org.hito.project.portfolio;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectList;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Reads the summaries of shared projects. Sharing opens nothing else, so {@link ProjectAccess} does not know of it. */
@Component
public class SharedSummaries {

    private static final String NOT_RECUSED = """
            (cardinality(:conflicts) = 0 OR p.id NOT IN (SELECT project FROM project_sheet WHERE item = ANY (:conflicts)))""";

    /**
     * The SQL condition that the current user reads the summary of {@code project p} as a member of the council that decides on its
     * initiative. On a past date the project must have been shared then, and still be shared today.
     */
    static final String FOR_COUNCIL = """
            (cardinality(:bodies) > 0 AND p.id IN (SELECT project FROM hito_past.shared_project_today WHERE body = ANY (:bodies))
              AND EXISTS (SELECT 1 FROM project_sharing s WHERE s.project = p.id AND s.shared) AND %s AND %s)
            """.formatted(NOT_RECUSED, Exclusion.listed("p.initiative"));

    private static final String SELECT = """
            SELECT p.id, p.initiative, p.name, p.summary AS description, p.kind, %s AS stage, p.status, p.proposed_at, f.*
            FROM project p JOIN project_sharing s ON s.project = p.id AND s.shared %s
            """.formatted(ProjectList.STAGE, ProjectFigures.JOIN);

    private static final String READABLE = " (" + ProjectAccess.WORKS_ON + " OR " + FOR_COUNCIL + ")";
    private static final Rows<SharedSummary> ROW = Rows.of(SharedSummary.class);

    private final JdbcClient jdbc;
    private final ProjectAccess access;
    private final InitiativeAccess initiatives;
    private final RoundAccess rounds;
    private final CurrentUser currentUser;

    SharedSummaries(
            JdbcClient jdbc,
            ProjectAccess access,
            InitiativeAccess initiatives,
            RoundAccess rounds,
            CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.access = access;
        this.initiatives = initiatives;
        this.rounds = rounds;
        this.currentUser = currentUser;
    }

    /** All shared projects of an initiative, oldest first. The caller decides who may read them. */
    public List<SharedSummary> of(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE p.initiative = ? ORDER BY p.proposed_at, p.reference")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /**
     * Those that are past G1, or past G2 on the short path, and not cancelled. The largest need comes first. The caller checks that
     * the current user may read the cluster's document.
     */
    public List<SharedSummary> forDocument(UUID initiative) {
        return bind(jdbc.sql(SELECT + """
                        WHERE p.initiative = :initiative AND p.status <> 'KILLED' AND p.gate > CASE p.path WHEN 'SHORT' THEN 'G2' ELSE 'G1' END
                          AND %s ORDER BY f.to_finance DESC, p.status, p.reference
                        """.formatted(NOT_RECUSED)))
                .param("initiative", initiative)
                .query(ROW)
                .list();
    }

    /** The summary of a shared project, for its council and for those who see its work. */
    public SharedSummary readable(UUID project) {
        return bind(jdbc.sql(SELECT + " WHERE p.id = :id AND" + READABLE))
                .param("id", project)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.project-not-found"));
    }

    /** The same for an initiative's projects, newest first. */
    public PageOf<SharedSummary> page(UUID initiative, @Nullable String after, int limit) {
        return SqlSource.of(jdbc, SELECT + " WHERE p.initiative = :initiative AND" + READABLE, ROW)
                .bind(this::bind)
                .param("initiative", initiative)
                .descending(SortKey.time("proposed_at"))
                .page(after, limit);
    }

    /**
     * The projects that a council can give priority to, with the largest need first.
     *
     * @param readable whether to leave out those that the current user may not read
     */
    List<SharedSummary> lackingMoney(UUID body, boolean readable) {
        String sql = SELECT + """
                WHERE p.initiative IN (SELECT id FROM initiative_view WHERE body = :body AND status <> 'CLOSED')
                  AND f.to_finance > 0 AND %s AND %s ORDER BY f.to_finance DESC, p.reference
                """.formatted(Exclusion.listed("p.initiative"), readable ? READABLE : "true");
        return (readable ? bind(jdbc.sql(sql)) : jdbc.sql(sql))
                .param("body", body)
                .query(ROW)
                .list();
    }

    /** Sets the parameters of {@link #FOR_COUNCIL}, and of the conditions of {@link ProjectAccess}. */
    StatementSpec bind(StatementSpec statement) {
        UUID person = currentUser.person();
        Set<UUID> conflicts = initiatives.bodiesOf(person).isEmpty() ? Set.of() : rounds.conflictsOf(person);
        return access.bind(statement).param("conflicts", conflicts.toArray(UUID[]::new));
    }
}
