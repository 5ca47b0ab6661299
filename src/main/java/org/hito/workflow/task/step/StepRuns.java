package org.hito.workflow.task.step;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.platform.RequestCache;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads every task that a process has had, and hands the work of cancelled tasks on to those that replace them. */
@Component
public class StepRuns {

    private final JdbcClient jdbc;
    private final JsonMapper json;

    StepRuns(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** The tasks that are {@link TaskRow#partOf part of} a process, in any state, oldest first. */
    public List<TaskRow> of(String process, String businessKey) {
        return RequestCache.read(
                new TasksOf(process, businessKey),
                () -> jdbc.sql(
                                "SELECT * FROM inbox_task WHERE business_key = ? AND coalesce(part_of, process) = ? ORDER BY created, id")
                        .params(businessKey, process)
                        .query(TaskTable.ROW)
                        .list());
    }

    private record TasksOf(String process, String businessKey) {}

    /** The answers, or else the drafts, of the ended tasks of the same step in any round. By task id, oldest first. */
    public Map<String, ObjectNode> writtenBefore(TaskRow task) {
        Map<String, ObjectNode> written = new LinkedHashMap<>();
        jdbc.sql("""
                        SELECT t.id, coalesce(e.data, d.data) FROM inbox_task t
                        LEFT JOIN inbox_entry e ON e.task = t.id AND e.grounds IS NULL LEFT JOIN inbox_draft d ON d.task = t.id
                        WHERE t.business_key = ? AND t.process = ? AND t.element = ?
                          AND t.state <> 'OPEN' AND coalesce(e.data, d.data) IS NOT NULL
                        ORDER BY t.created, t.id
                        """).params(task.businessKey(), task.process(), task.element()).query(row -> {
            written.put(row.getString(1), (ObjectNode) json.readTree(row.getString(2)));
        });
        return written;
    }

    /** Gives a new task the draft of the previous task of its step, if that was cancelled. */
    public void inheritDraft(TaskOpened task) {
        jdbc.sql("""
                        UPDATE inbox_draft d SET task = :task
                        FROM (SELECT id, state FROM inbox_task WHERE process_instance = :instance AND element = :element AND id <> :task
                              ORDER BY created DESC LIMIT 1) previous
                        WHERE d.task = previous.id AND previous.state = 'CANCELLED'
                          AND NOT EXISTS (SELECT 1 FROM inbox_draft WHERE task = :task)
                        """)
                .param("task", task.task())
                .param("instance", task.processInstance())
                .param("element", task.element())
                .update();
    }
}
