package org.hito.workflow.engine;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hito.platform.PastMoment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Steps that wait for a worker outside Hito. */
@Component
public class ExternalTasks {

    /** All instances that wait at one step of one model version, and when the first of them arrived. */
    public record Waiting(String process, String step, String topic, int count, Instant since) {}

    private static final String WAITING =
            """
            SELECT x.proc_def_key_, x.proc_def_id_, x.act_id_, x.topic_name_, count(*), min(x.create_time_)
            FROM act_ru_ext_task x %s GROUP BY 1, 2, 3, 4 ORDER BY 6, 3
            """;

    private final JdbcClient jdbc;
    private final Models models;

    ExternalTasks(JdbcClient jdbc, Models models) {
        this.jdbc = jdbc;
        this.models = models;
    }

    public List<Waiting> all(Locale locale) {
        return read(jdbc.sql(WAITING.formatted("")), locale);
    }

    /** The waiting steps of one initiative or project. The engine has no record of them for a past date. */
    public List<Waiting> of(UUID businessKey, Locale locale) {
        String filter = "JOIN act_ru_execution e ON e.id_ = x.proc_inst_id_ WHERE e.business_key_ = ?";
        return PastMoment.read() != null
                ? List.of()
                : read(jdbc.sql(WAITING.formatted(filter)).param(businessKey.toString()), locale);
    }

    private List<Waiting> read(JdbcClient.StatementSpec query, Locale locale) {
        record Row(String process, String definition, String element, String topic, int count, Instant since) {}
        List<Row> rows = query.query((row, n) -> new Row(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getInt(5),
                        row.getTimestamp(6).toInstant()))
                .list();
        return rows.stream()
                .map(it -> new Waiting(
                        models.name(it.process(), locale),
                        models.labelIn(it.definition(), it.element(), locale),
                        it.topic(),
                        it.count(),
                        it.since()))
                .toList();
    }
}
