package org.hito.workflow.engine;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Measures how long process instances stayed at each step, and how many are waiting there now. */
@Component
public class StepTimes {

    /**
     * The steps at which a process waits. All others take no time, including an event after the gateway that waited for it.
     * Cancelled steps are left out, except such a gateway, which the engine marks as cancelled by its event. The indexes
     * {@code engine_awaited} and {@code engine_kept_awaited} have the same condition.
     */
    static final String IS_AWAITED = """
            (a.type IN ('userTask', 'callActivity', 'receiveTask') AND (a.gone IS NULL OR a.state <> 2)
              OR a.type = 'eventBasedGateway'
              OR a.type IN ('intermediateTimer', 'intermediateMessageCatch')
                AND (a.gone IS NULL OR a.state <> 2 AND a.gone > a.reached + interval '1 second'))
            """;

    private static final String AWAITED = "FROM engine_step a WHERE a.key = :process AND " + IS_AWAITED;

    private static final String OF_KEYS = """
             AND a.process = ANY (ARRAY(SELECT id FROM engine_process WHERE root = ANY (ARRAY(
               SELECT id FROM engine_process WHERE about = ANY (:keys) AND caller IS NULL))))
            """;

    /** Selects, by index, each step's candidates for the longest stays overall. Ties are broken arbitrarily. */
    private static final String LONGEST_OF_EACH = """
             FROM (
               WITH RECURSIVE step (element) AS (
                 (SELECT a.element %1$s%2$s ORDER BY a.element LIMIT 1)
                 UNION ALL
                 SELECT (SELECT a.element %1$s%2$s AND a.element > step.element ORDER BY a.element LIMIT 1) FROM step WHERE step.element IS NOT NULL)
               SELECT stay.* FROM step CROSS JOIN LATERAL (
                 (SELECT a.* %1$s AND a.element = step.element AND (a.gone - a.reached) IS NOT NULL
                   ORDER BY (a.gone - a.reached) DESC LIMIT :limit)
                 UNION ALL
                 (SELECT a.* %1$s AND a.element = step.element AND (a.gone - a.reached) IS NULL
                   ORDER BY a.reached, a.id LIMIT :limit)) stay) a
            """;

    /** Looks up the root process of only the few rows shown; in an as-of view a join would read all processes. */
    private static final String LONGEST = """
            WITH a AS MATERIALIZED (SELECT a.* %1$s %2$s),
              p AS MATERIALIZED (SELECT id, root FROM engine_process WHERE id = ANY (ARRAY(SELECT process FROM a))),
              root AS MATERIALIZED (SELECT id, key, about FROM engine_process WHERE id = ANY (ARRAY(SELECT root FROM p)))
            SELECT a.element, a.process, root.key AS root, root.about AS key, a.reached, a.gone
            FROM a JOIN p ON p.id = a.process JOIN root ON root.id = p.root %2$s
            """;

    private static final String LONGEST_FIRST = "ORDER BY coalesce(a.gone, :now) - a.reached DESC, a.id LIMIT :limit";

    private static final String OF_STEP = " AND a.element = :element";

    /**
     * @param left how often the step was completed
     * @param median the median duration of those, or null if there are none
     * @param waiting how many instances are waiting there now
     * @param since when the oldest of those arrived
     */
    public record StepDuration(
            String element,
            int left,
            @Nullable Duration median,
            @Nullable Duration longest,
            int waiting,
            @Nullable Instant since) {}

    /**
     * One stay of a process instance at a step.
     *
     * @param process the instance
     * @param root its root process, whose business key is {@code key}
     */
    public record Stay(
            String element,
            String process,
            String root,
            @Nullable String key,
            Instant from,
            @Nullable Instant until) {}

    private final JdbcClient jdbc;

    StepTimes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param keys the business keys of root processes, or null for all */
    public List<StepDuration> of(String process, @Nullable Collection<String> keys) {
        return statement(
                        """
                        SELECT a.element, count(a.gone) AS gone, count(*) - count(a.gone) AS waiting,
                          percentile_cont(0.5) WITHIN GROUP (ORDER BY extract(epoch FROM a.gone - a.reached)) AS median,
                          max(extract(epoch FROM a.gone - a.reached)) AS longest,
                          min(a.reached) FILTER (WHERE a.gone IS NULL) AS since
                        """ + AWAITED + (keys == null ? "" : OF_KEYS) + " GROUP BY a.element ORDER BY a.element",
                        process,
                        keys)
                .query((row, n) -> new StepDuration(
                        row.getString("element"),
                        row.getInt("gone"),
                        seconds(row, "median"),
                        seconds(row, "longest"),
                        row.getInt("waiting"),
                        instant(row, "since")))
                .list();
    }

    /** Returns the longest stays. Open ones are counted until the given time. */
    public List<Stay> longest(
            String process, @Nullable String element, @Nullable Collection<String> keys, Instant now, int limit) {
        String ofStep = element == null ? "" : OF_STEP;
        var query = statement(
                        LONGEST.formatted(
                                keys == null ? LONGEST_OF_EACH.formatted(AWAITED, ofStep) : AWAITED + OF_KEYS + ofStep,
                                LONGEST_FIRST),
                        process,
                        keys)
                .param("now", Timestamp.from(now))
                .param("limit", limit);
        return (element == null ? query : query.param("element", element))
                .query((row, n) -> new Stay(
                        row.getString("element"),
                        row.getString("process"),
                        row.getString("root"),
                        row.getString("key"),
                        row.getTimestamp("reached").toInstant(),
                        instant(row, "gone")))
                .list();
    }

    private JdbcClient.StatementSpec statement(String sql, String process, @Nullable Collection<String> keys) {
        var query = jdbc.sql(sql).param("process", process);
        return keys == null ? query : query.param("keys", keys.toArray(String[]::new));
    }

    private static @Nullable Duration seconds(ResultSet row, String column) throws SQLException {
        double seconds = row.getDouble(column);
        return row.wasNull() ? null : Duration.ofSeconds(Math.round(seconds));
    }

    private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        Timestamp at = row.getTimestamp(column);
        return at == null ? null : at.toInstant();
    }
}
