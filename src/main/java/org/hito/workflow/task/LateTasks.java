package org.hito.workflow.task;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Open tasks whose day is over, for reminding; ballots are none, their round reminds of them. What is held is never late. */
@Component
public class LateTasks {

    /**
     * @param assignee who has taken it, or null
     * @param audience whom it is for, as {@link TaskOpened} names them
     */
    public record Late(
            String id, @Nullable UUID initiative, @Nullable UUID assignee, Instant due, List<String> audience) {}

    private static final String LATE =
            """
            SELECT t.id, t.initiative, t.assignee, t.due,
              ARRAY(SELECT a.key FROM inbox_audience a WHERE a.task = t.id) AS audience
            FROM inbox_task t WHERE t.state = 'OPEN' AND NOT t.held AND t.seat IS NULL
            """;

    private static final Rows<Late> ROW = Rows.of(Late.class);

    private final JdbcClient jdbc;
    private final TaskTable table;
    private final TaskNames names;
    private final TaskThings things;

    LateTasks(JdbcClient jdbc, TaskTable table, TaskNames names, TaskThings things) {
        this.jdbc = jdbc;
        this.table = table;
        this.names = names;
        this.things = things;
    }

    /** Those that came due in that time. */
    public List<Late> dueBetween(Instant from, Instant to) {
        return jdbc.sql(LATE + " AND t.due >= ? AND t.due < ? ORDER BY t.due, t.id")
                .params(Timestamp.from(from), Timestamp.from(to))
                .query(ROW)
                .list();
    }

    /** The task, if it still waits and was due before that moment. */
    public Optional<Late> find(String id, Instant now) {
        return jdbc.sql(LATE + " AND t.id = ? AND t.due < ?")
                .params(id, Timestamp.from(now))
                .query(ROW)
                .optional();
    }

    /** What it is called, in the reader's language. */
    public String name(Late late) {
        return names.of(row(late));
    }

    /** What it is about. */
    public String about(Late late) {
        TaskRow row = row(late);
        return Optional.ofNullable(things.of(List.of(row)).get(row.id()))
                .map(TaskThings.Thing::said)
                .orElse("");
    }

    private TaskRow row(Late late) {
        return table.find(late.id()).orElseThrow().row();
    }
}
