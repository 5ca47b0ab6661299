package org.hito.workflow.task.pending;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds overdue open tasks for reminders. Tasks on hold are never overdue. The tasks in which council members vote or
 * give an opinion are left out; a council vote sends its own reminders.
 */
@Component
public class LateTasks {

    /**
     * @param assignee who has claimed it, or null
     * @param audience its audience keys, as in {@link TaskOpened}
     */
    public record Late(
            String id, @Nullable UUID initiative, @Nullable UUID assignee, Instant due, List<String> audience) {}

    private static final String LATE = """
            SELECT t.id, t.initiative, t.assignee, t.due,
              ARRAY(SELECT a.key FROM inbox_audience a WHERE a.task = t.id) AS audience
            FROM inbox_task t WHERE t.state = 'OPEN' AND NOT t.held AND t.seat IS NULL
            """;

    private static final Rows<Late> ROW = Rows.of(Late.class);

    private final JdbcClient jdbc;
    private final TaskTable table;
    private final TaskNames names;
    private final TaskCaptions captions;

    LateTasks(JdbcClient jdbc, TaskTable table, TaskNames names, TaskCaptions captions) {
        this.jdbc = jdbc;
        this.table = table;
        this.names = names;
        this.captions = captions;
    }

    /** Returns the tasks that became due in this period. */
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

    /** Returns the task's name in the user's language. */
    public String name(Late late) {
        return names.of(row(late));
    }

    /** Returns the task's subject. */
    public String about(Late late) {
        TaskRow row = row(late);
        return Optional.ofNullable(captions.of(List.of(row)).get(row.id()))
                .map(TaskCaptions.TaskCaption::said)
                .orElse("");
    }

    private TaskRow row(Late late) {
        return table.find(late.id()).orElseThrow().row();
    }
}
