package org.hito.workflow.external;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.platform.sql.Rows;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the engine's external tasks, and stores when their timeouts start. */
@Component
class ExternalTaskTable {

    private static final String TASKS = """
            SELECT t.*, x.topic_name_ AS topic, x.proc_def_key_ AS process, d.version_tag_ AS version_tag,
                   x.proc_inst_id_ AS process_instance, x.execution_id_ AS execution, x.act_inst_id_ AS activity_instance,
                   n.name AS initiative_name, x.worker_id_ AS worker_id, x.lock_exp_time_ AT TIME ZONE 'UTC' AS locked_until,
                   x.retries_ AS retries, x.error_msg_ AS error_message,
                   coalesce(a.timeout_from, t.since) AS timeout_from, coalesce(a.fetched, false) AS fetched
            FROM engine_external_task_view t
            JOIN act_ru_ext_task x ON x.id_ = t.id
            JOIN act_re_procdef d ON d.id_ = t.definition
            LEFT JOIN engine_external_attempt a ON a.task = t.id
            LEFT JOIN initiative_view n ON n.id = t.initiative
            """;

    /** A hold does not suspend root processes, so the initiative's status counts as well. */
    private static final String ACTIVE =
            TASKS + "WHERE x.suspension_state_ = 1 AND (n.id IS NULL OR n.status NOT IN ('ON_HOLD', 'CLOSED'))";

    private static final String AVAILABLE =
            ACTIVE + " AND x.retries_ IS DISTINCT FROM 0 AND (x.lock_exp_time_ IS NULL OR x.lock_exp_time_ <= ?)";

    private final JdbcClient jdbc;
    private final Clock clock;

    ExternalTaskTable(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Oldest first. */
    List<ExternalTaskRow> active() {
        return read(ACTIVE + " ORDER BY t.since, t.id").list();
    }

    /** The tasks that a worker could fetch now. */
    List<ExternalTaskRow> available(Collection<String> topics, boolean newestFirst) {
        String order = newestFirst ? "t.since DESC" : "t.since";
        return read(AVAILABLE + " AND x.topic_name_ = ANY (?) ORDER BY " + order, now(), topics.toArray(String[]::new))
                .list();
    }

    /** Empty if another worker was faster. */
    Optional<ExternalTaskRow> lockIfAvailable(String id) {
        return read(AVAILABLE + " AND t.id = ? FOR UPDATE OF x SKIP LOCKED", now(), id)
                .optional();
    }

    Optional<ExternalTaskRow> find(String id) {
        return read(TASKS + "WHERE t.id = ?", id).optional();
    }

    Optional<ExternalTaskRow> lock(String id) {
        return read(TASKS + "WHERE t.id = ? FOR UPDATE OF x", id).optional();
    }

    void restartTimeout(String id, Instant from, boolean fetched) {
        jdbc.sql("""
                        INSERT INTO engine_external_attempt (task, timeout_from, fetched) VALUES (?, ?, ?)
                        ON CONFLICT (task) DO UPDATE SET timeout_from = excluded.timeout_from, fetched = excluded.fetched
                        """).params(id, Timestamp.from(from), fetched).update();
    }

    /** The time on hold does not count towards a timeout. */
    @EventListener
    void restartTimeouts(InitiativeResumed event) {
        read(TASKS + "WHERE t.initiative = ?", event.initiative()).list().stream()
                .filter(it -> !it.hasFailed() && it.timeoutFrom().isBefore(clock.instant()))
                .forEach(it -> restartTimeout(it.id(), clock.instant(), false));
    }

    /** Also covers tasks that a timer or a withdrawal has cancelled. */
    void deleteFinishedAttempts() {
        jdbc.sql(
                        "DELETE FROM engine_external_attempt a WHERE NOT EXISTS (SELECT 1 FROM act_ru_ext_task WHERE id_ = a.task)")
                .update();
    }

    private JdbcClient.MappedQuerySpec<ExternalTaskRow> read(String sql, Object... parameters) {
        return jdbc.sql(sql).params(parameters).query(Rows.of(ExternalTaskRow.class));
    }

    private Timestamp now() {
        return Timestamp.from(clock.instant());
    }
}
