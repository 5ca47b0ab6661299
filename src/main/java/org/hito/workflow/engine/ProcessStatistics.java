package org.hito.workflow.engine;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.ModelBranches.Branch;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Counts durations, punctuality and paths in the history of a process. The caller checks who may read them. */
@Component
public class ProcessStatistics {

    public record Definition(String id, int version, String deployment) {}

    /**
     * Which runs are counted, by the business keys of their root processes.
     *
     * @param only null for all keys
     * @param known keys that the reader may open anyway, which {@link Count#subjects} leaves out
     */
    public record Runs(@Nullable Set<String> only, Set<String> without, Set<String> known) {}

    /** @param subjects how many different initiatives, projects or other records the cases are about */
    public record Count(int cases, int subjects) {
        public static final Count NONE = new Count(0, 0);
    }

    /** @param medianSeconds null for a boundary event, which takes no time */
    public record Completed(
            String element, Count count, @Nullable Long medianSeconds) {}

    /** @param count the tasks with a due date that are completed or overdue */
    public record Punctuality(String element, Count count, int onTime) {}

    /** @param flow null for the total of all passages through the source */
    public record Passages(String source, @Nullable String flow, Count count) {}

    /** PostgreSQL hashes a subquery, whereas a cached plan would search an array from its start for each run. */
    private static final String RUNS = """
            WITH run AS MATERIALIZED (
              SELECT p.id, p.definition, CASE WHEN root.about NOT IN (SELECT unnest(:known::text[])) THEN root.about END AS subject
              FROM engine_process p JOIN engine_process root ON root.id = p.root
              WHERE p.key = :process AND (:all OR root.about IN (SELECT unnest(:only::text[])))
                AND coalesce(root.about, '') NOT IN (SELECT unnest(:without::text[])))
            """;

    /** A step belongs to the definition on which it ended. The engine's times have no zone and end at milliseconds. */
    private static final String STEPS = RUNS + """
            , step AS MATERIALIZED (
              SELECT a.id, a.process, a.element, a.type, a.state, a.number, a.reached, a.gone, run.subject, coalesce(
                (SELECT m.source FROM engine_migration m
                 WHERE m.process = a.process AND date_trunc('milliseconds', m.at AT TIME ZONE 'UTC') > a.gone
                 ORDER BY m.version LIMIT 1),
                run.definition) AS definition
              FROM run JOIN engine_step a ON a.process = run.id)
            """;

    private static final String COMPLETED = STEPS + """
            SELECT a.element, count(*) AS cases, count(DISTINCT a.subject) AS subjects,
              round(percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM a.gone - a.reached))
                FILTER (WHERE NOT starts_with(a.type, 'boundary')))::bigint AS median
            FROM step a
            WHERE a.gone IS NOT NULL AND a.definition = ANY (:definitions) AND (starts_with(a.type, 'boundary') OR %s)
            GROUP BY a.element ORDER BY a.element
            """.formatted(StepTimes.IS_AWAITED);

    private static final String PUNCTUALITY = RUNS + """
            SELECT t.element, count(*) AS cases, count(DISTINCT run.subject) AS subjects,
              count(*) FILTER (WHERE t.state = 'DONE' AND t.done_at <= t.due) AS on_time
            FROM run JOIN inbox_task t ON t.process_instance = run.id
            WHERE t.process_definition = ANY (:definitions) AND t.due IS NOT NULL
              AND (t.state = 'DONE' OR t.state = 'OPEN' AND NOT t.held AND t.due < :now)
            GROUP BY t.element
            """;

    /**
     * The paths taken lead to the targets that the engine numbered next; after an inclusive gateway several have that number. A
     * multi-instance target is recorded as {@code id#multiInstanceBody}. The engine calls an event-based gateway cancelled by its event.
     */
    private static final String PASSAGES = STEPS + """
            , followed AS (
              SELECT a.id, a.subject, b.source, b.flow, rank() OVER (PARTITION BY a.id ORDER BY later.number) AS place
              FROM unnest(:branchDefinitions::text[], :sources::text[], :flows::text[], :targets::text[])
                  AS b (definition, source, flow, target)
                JOIN step a ON a.definition = b.definition AND a.element = b.source
                JOIN step later ON later.process = a.process AND split_part(later.element, '#', 1) = b.target
                  AND later.number > a.number
              WHERE a.gone IS NOT NULL AND (a.state <> 2 OR a.type = 'eventBasedGateway'))
            SELECT source, flow, count(DISTINCT id) AS cases, count(DISTINCT subject) AS subjects
            FROM followed WHERE place = 1 GROUP BY GROUPING SETS ((source, flow), (source))
            """;

    private final JdbcClient jdbc;

    ProcessStatistics(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The newest first. */
    public List<Definition> definitions(String process) {
        return jdbc.sql("""
                        SELECT id_ AS id, version_ AS version, deployment_id_ AS deployment
                        FROM act_re_procdef WHERE key_ = ? ORDER BY version_ DESC
                        """).param(process).query(Rows.of(Definition.class)).list();
    }

    public List<Completed> completed(String process, Runs runs, List<Definition> definitions) {
        return statement(COMPLETED, process, runs)
                .param("definitions", column(definitions, Definition::id))
                .query((row, n) ->
                        new Completed(row.getString("element"), count(row), row.getObject("median", Long.class)))
                .list();
    }

    public List<Punctuality> punctuality(String process, Runs runs, List<Definition> definitions, Instant now) {
        return statement(PUNCTUALITY, process, runs)
                .param("definitions", column(definitions, Definition::id))
                .param("now", Timestamp.from(now))
                .query((row, n) -> new Punctuality(row.getString("element"), count(row), row.getInt("on_time")))
                .list();
    }

    /** @param flowKey is equal for the branches of one source that are counted together */
    public List<Passages> passages(String process, Runs runs, List<Branch> branches, Function<Branch, String> flowKey) {
        return statement(PASSAGES, process, runs)
                .param("branchDefinitions", column(branches, Branch::definition))
                .param("sources", column(branches, Branch::source))
                .param("flows", column(branches, flowKey))
                .param("targets", column(branches, Branch::target))
                .query((row, n) -> new Passages(row.getString("source"), row.getString("flow"), count(row)))
                .list();
    }

    private JdbcClient.StatementSpec statement(String sql, String process, Runs runs) {
        return jdbc.sql(sql)
                .param("process", process)
                .param("all", runs.only == null)
                .param("only", runs.only == null ? new String[0] : runs.only.toArray(String[]::new))
                .param("without", runs.without.toArray(String[]::new))
                .param("known", runs.known.toArray(String[]::new));
    }

    private static <T> String[] column(List<T> rows, Function<T, String> value) {
        return rows.stream().map(value).toArray(String[]::new);
    }

    private static Count count(ResultSet row) throws SQLException {
        return new Count(row.getInt("cases"), row.getInt("subjects"));
    }
}
