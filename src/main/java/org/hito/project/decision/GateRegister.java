package org.hito.project.decision;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the gate decisions of the projects whose work the current user may read. */
@Component
public class GateRegister {

    /** A decision's identity, which also names it in an auditor's sample. */
    public record Key(UUID project, int number) {}

    /** Decisions from before Hito stored the number had the latest assessment of their gate. */
    private static final String ASSESSMENT = """
            CASE WHEN NOT d.before_gate THEN (
              SELECT a.finding FROM project_assessment a WHERE a.project = d.project AND a.gate = d.gate
                AND coalesce(a.number = d.assessment, a.at <= d.at) ORDER BY a.number DESC LIMIT 1) END""";

    private static final String SELECT = """
            SELECT CAST(md5(d.project || ':' || d.number) AS uuid) AS id, d.*,
              p.name, p.reference, p.initiative, coalesce(cardinality(d.warnings), 0) AS warning_count,
              (SELECT i.name FROM initiative_view i WHERE i.id = p.initiative) AS initiative_name,
              (SELECT n.display_name FROM person_view n WHERE n.id = d.decided_by) AS decider,
              (SELECT v.id FROM council_round_view v WHERE v.item = d.item ORDER BY v.number DESC LIMIT 1) AS round,
              %s AS finding
            FROM project_decision d JOIN project p ON p.id = d.project
            """.formatted(ASSESSMENT);

    /** The score of a listed row {@code r}. It is not read as JSON, so that one damaged assessment cannot break the list. */
    public static final String SCORE =
            "CASE WHEN r.outcome <> 'KILL' THEN CAST(substring(r.finding FROM '\"score\":(\\d{1,3})') AS integer) END";

    private static final Rows<GateRow> ROW = Rows.of(GateRow.class);

    private final JdbcClient jdbc;
    private final ProjectAccess access;
    private final GateDecisionViews views;
    private final CommunityCalendar calendar;

    GateRegister(JdbcClient jdbc, ProjectAccess access, GateDecisionViews views, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.access = access;
        this.views = views;
        this.calendar = calendar;
    }

    /** A null component does not filter. */
    public record Filter(
            @Nullable UUID initiative, @Nullable UUID project) {

        public static final Filter ALL = new Filter(null, null);
    }

    /** Newest first. */
    public ListSource<GateDecisionView> source(Filter filter) {
        return rows(filter).with(views::of);
    }

    /** Newest first. */
    public PageOf<GateDecisionView> page(Filter filter, @Nullable String after, int limit) {
        return rows(filter).page(after, limit).with(views::of);
    }

    private SqlSource<GateRow> rows(Filter filter) {
        String select = SELECT + " WHERE " + ProjectAccess.WORK_SEEN
                + (filter.initiative() == null ? "" : " AND p.initiative = :initiative")
                + (filter.project() == null ? "" : " AND p.id = :project");
        return SqlSource.of(jdbc, select, ROW)
                .bind(access::bindWork)
                .param("initiative", filter.initiative())
                .param("project", filter.project())
                .descending(SortKey.time("at"), SortKey.number("number"));
    }

    /** Oldest first. Empty unless the user reads the project's work. */
    public List<GateDecisionView> of(Project project) {
        return access.seesWork(project) ? views.of(rowsOf(project)) : List.of();
    }

    List<GateRow> rowsOf(Project project) {
        return jdbc.sql(SELECT + " WHERE d.project = ? ORDER BY d.number")
                .param(project.id())
                .query(ROW)
                .list();
    }

    /** The decisions of a period, both days included. */
    public List<Key> decided(LocalDate from, LocalDate to) {
        return access.bindWork(jdbc.sql(
                        "SELECT d.project, d.number FROM project_decision d JOIN project p ON p.id = d.project WHERE "
                                + ProjectAccess.WORK_SEEN + " AND d.at >= :from AND d.at < :until"))
                .param("from", Timestamp.from(calendar.startOf(from)))
                .param("until", Timestamp.from(calendar.startOf(to.plusDays(1))))
                .query(Rows.of(Key.class))
                .list();
    }

    /** What councils released by deciding these matters, by matter. The caller checks access. */
    public Map<UUID, BigDecimal> releasedBy(List<UUID> items) {
        return jdbc
                .sql("SELECT item, sum(released) FROM project_decision WHERE item = ANY (?) GROUP BY item")
                .param(items.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getBigDecimal(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** In the order of the keys, which must come from {@link #decided}. */
    public List<GateDecisionView> all(List<Key> keys) {
        return views.of(jdbc.sql(SELECT
                        + " JOIN unnest(CAST(? AS uuid[]), CAST(? AS integer[])) WITH ORDINALITY k (project, number, position)"
                        + " ON k.project = d.project AND k.number = d.number ORDER BY k.position")
                .param(keys.stream().map(Key::project).toArray(UUID[]::new))
                .param(keys.stream().map(Key::number).toArray(Integer[]::new))
                .query(ROW)
                .list());
    }
}
