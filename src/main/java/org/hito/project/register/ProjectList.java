package org.hito.project.register;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.ledger.Spendings;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.platform.RequestCache;
import org.hito.platform.database.IdConditions;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.StoredEnum;
import org.hito.platform.text.SearchPatterns;
import org.hito.project.register.ProjectSummary.Money;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Queries the projects that the current user may see, newest first. */
@Component
public class ProjectList {

    /** Must match the expression of the index that the board's columns use. */
    public static final String STAGE = """
            (CASE WHEN p.status = 'CLOSED' THEN 'CLOSED' WHEN p.gate = 'G0' THEN 'IDEA'
              WHEN p.gate = 'G1' THEN 'SCREENING' WHEN p.gate = 'G2' THEN 'FORMULATION' ELSE 'EXECUTION' END)""";

    public static final String RELEASED =
            "(SELECT coalesce(sum(amount), 0) FROM project_part b WHERE b.project = p.id AND b.released_at IS NOT NULL)";

    public static final String SELECT = """
            SELECT p.*, i.name AS initiative_name, %s AS stage,
              (SELECT coalesce(sum(amount), 0) FROM project_part b WHERE b.project = p.id) AS total,
              %s AS released,
              %s AS spent
            FROM project p JOIN initiative_view i ON i.id = p.initiative
            """.formatted(STAGE, RELEASED, Spendings.totalQuery("p.id"));

    private static final String NEWEST = " ORDER BY p.proposed_at DESC, p.id DESC";

    private final JdbcClient jdbc;
    private final ProjectAccess access;
    private final InitiativeChoices choices;
    private final MacroProjects macro;
    private final Spendings spendings;

    ProjectList(
            JdbcClient jdbc,
            ProjectAccess access,
            InitiativeChoices choices,
            MacroProjects macro,
            Spendings spendings) {
        this.choices = choices;
        this.jdbc = jdbc;
        this.access = access;
        this.macro = macro;
        this.spendings = spendings;
    }

    public PageOf<ProjectSummary> page(ProjectFilter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        // Select the ids from an index alone. Otherwise all rows would be read for a user who sees few of many
        // projects.
        JdbcClient.StatementSpec query = visibleQuery(
                SELECT + " WHERE p.id IN (SELECT p.id FROM project p",
                conditions(filter)
                        + (cursor == null ? "" : " AND (p.proposed_at, p.id) < (:at, :id)")
                        + NEWEST + " LIMIT :rows)" + NEWEST);
        List<ProjectSummary> rows = bind(query, filter)
                .param("at", cursor == null ? null : Timestamp.from(cursor.instant(0)))
                .param("id", cursor == null ? null : cursor.id(1))
                .param("rows", limit + 1)
                .query(this::summary)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.proposedAt(), it.id()));
    }

    /** The filter as SQL conditions on {@code project p}. {@link #bind} sets their parameters. */
    public static String conditions(ProjectFilter filter) {
        return (filter.initiative() == null ? "" : " AND p.initiative = :initiative")
                + (filter.stage() == null ? "" : " AND " + STAGE + " = :stage")
                + (filter.status() == null ? "" : " AND p.status = :status")
                + (filter.kind() == null ? "" : " AND p.kind = :kind");
    }

    public static JdbcClient.StatementSpec bind(JdbcClient.StatementSpec statement, ProjectFilter filter) {
        return statement
                .param("initiative", filter.initiative())
                .param("stage", name(filter.stage()))
                .param("status", name(filter.status()))
                .param("kind", name(filter.kind()));
    }

    /** The projects of these initiatives that the current user may see, newest first. */
    public List<ProjectSummary> in(Collection<UUID> initiatives) {
        return visibleQuery(SELECT, " AND p.initiative = ANY (:initiatives)" + NEWEST)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(this::summary)
                .list();
    }

    /** The initiative of each visible project that was completed in a period. Its end is not included. */
    public List<UUID> completed(Collection<UUID> initiatives, Instant from, Instant to) {
        return visibleQuery(
                        "SELECT p.initiative FROM project p",
                        " AND p.initiative = ANY (:initiatives) AND p.status = 'CLOSED' AND p.ended_at >= :from AND p.ended_at < :to")
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("from", Timestamp.from(from))
                .param("to", Timestamp.from(to))
                .query(UUID.class)
                .list();
    }

    /** The same projects with what they had spent by the end of a day. */
    public List<ProjectSummary> spentBy(List<ProjectSummary> projects, LocalDate day) {
        Map<UUID, BigDecimal> spent =
                spendings.totalsUntil(projects.stream().map(ProjectSummary::id).toList(), day);
        return projects.stream()
                .map(it -> it.withSpent(spent.getOrDefault(it.id(), BigDecimal.ZERO)))
                .toList();
    }

    /** Returns the active projects of these initiatives at the gate that the current user may see, newest first. */
    public List<ProjectSummary> at(Gate gate, Collection<UUID> initiatives) {
        return visibleQuery(
                        SELECT,
                        " AND p.initiative = ANY (:initiatives) AND p.status = 'ACTIVE' AND p.gate = :gate" + NEWEST)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("gate", gate.name())
                .query(this::summary)
                .list();
    }

    /**
     * Returns the initiatives that have projects visible to the current user. A join would compare each initiative with all
     * projects.
     */
    public InitiativeChoice initiativeChoices(@Nullable UUID chosen, @Nullable String called) {
        return choices.of(
                "EXISTS (SELECT 1 FROM project p WHERE p.initiative = i.id AND " + ProjectAccess.SEEN + ") IS TRUE",
                access::bind,
                chosen,
                called);
    }

    /** Returns those of the projects that the current user may see. */
    public Set<UUID> visibleAmong(Collection<UUID> projects) {
        return RequestCache.read(
                new Seen(Set.copyOf(projects)),
                () -> projects.isEmpty()
                        ? Set.of()
                        : visibleQuery("SELECT p.id FROM project p", " AND " + IdConditions.ids("p.id", "projects"))
                                .param("projects", projects.toArray(UUID[]::new))
                                .query(UUID.class)
                                .set());
    }

    private record Seen(Set<UUID> projects) {}

    /** Of these, the ones whose running work the current user sees. A seat in a council is not enough. */
    Set<UUID> atWork(Collection<UUID> projects) {
        return projects.isEmpty()
                ? Set.of()
                : access.bindWork(jdbc.sql("SELECT p.id FROM project p WHERE " + ProjectAccess.WORK_SEEN + " AND "
                                + IdConditions.ids("p.id", "projects")))
                        .param("projects", projects.toArray(UUID[]::new))
                        .query(UUID.class)
                        .set();
    }

    /** Returns the visible projects whose name contains the search terms. */
    public List<UUID> searchByName(String word, int limit) {
        String pattern = SearchPatterns.longest(word);
        // Use the text index first. Scanning by date would strip the accents from every name on the way.
        return visibleQuery(
                        "SELECT p.id FROM (SELECT * FROM project WHERE %s LIKE (SELECT :word) OFFSET 0) p"
                                .formatted(SearchPatterns.columnFor(SearchPatterns.plainSql("name"), pattern)),
                        " AND (cardinality(:words) = 1 OR " + SearchPatterns.plainSql("p.name")
                                + " LIKE ALL (:words)) ORDER BY p.proposed_at DESC LIMIT :rows")
                .param("word", pattern)
                .param("words", SearchPatterns.all(word))
                .param("rows", limit)
                .query(UUID.class)
                .list();
    }

    private JdbcClient.StatementSpec visibleQuery(String select, String rest) {
        return access.bind(jdbc.sql(select + " WHERE " + ProjectAccess.SEEN + rest));
    }

    /** Returns one project's summary. The caller checks access. */
    public ProjectSummary of(UUID id) {
        return jdbc.sql(SELECT + " WHERE p.id = ?")
                .param(id)
                .query(this::summary)
                .single();
    }

    private ProjectSummary summary(ResultSet row, int n) throws SQLException {
        Money budget = new Money(row.getBigDecimal("total"), row.getBigDecimal("released"), row.getBigDecimal("spent"));
        return new ProjectSummary(
                row.getObject("id", UUID.class),
                row.getString("reference"),
                row.getString("name"),
                row.getObject("initiative", UUID.class),
                row.getString("initiative_name"),
                StoredEnum.of(ProjectKind.class, row.getString("kind")),
                StoredEnum.of(ProjectStage.class, row.getString("stage")),
                StoredEnum.of(Gate.class, row.getString("gate")),
                StoredEnum.of(ProjectStatus.class, row.getString("status")),
                budget,
                macro.is(budget.total()),
                row.getObject("held_until", LocalDate.class),
                row.getTimestamp("proposed_at").toInstant());
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }
}
