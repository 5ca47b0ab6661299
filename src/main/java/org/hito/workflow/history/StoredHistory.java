package org.hito.workflow.history;

import static org.hito.workflow.history.HistoryValues.text;
import static org.hito.workflow.history.HistoryValues.time;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLog.EngineRow;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads process instances and steps from the history tables, archived ones included. */
@Component
class StoredHistory {

    private final JdbcClient jdbc;

    StoredHistory(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<String> roots() {
        return jdbc.sql("SELECT DISTINCT root FROM engine_process WHERE root IS NOT NULL ORDER BY 1")
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** The roots of the trees in which an instance has one of these business keys. */
    List<String> roots(Collection<String> businessKeys) {
        return jdbc.sql("SELECT DISTINCT root FROM engine_process WHERE about = ANY (?) AND root IS NOT NULL")
                .param(businessKeys.toArray(String[]::new))
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** Ids of instances that no root leads to. Their steps still count in the tables of times. */
    List<String> detached() {
        return jdbc.sql("""
                        SELECT s.process FROM engine_step s WHERE NOT EXISTS (SELECT 1 FROM engine_process p WHERE p.id = s.process)
                        UNION SELECT id FROM engine_process WHERE root IS NULL
                        """).query((row, n) -> row.getString(1)).list();
    }

    /** All rows of these trees, and of these instances wherever the table puts them. */
    List<EngineRow> rows(Collection<String> roots, Collection<String> instances) {
        List<EngineRow> rows = new ArrayList<>(jdbc.sql("""
                        SELECT id, key, definition, about, root, caller, state, begun, ended FROM engine_process
                        WHERE root = ANY (?) OR id = ANY (?) ORDER BY root, begun, id
                        """)
                .param(roots.toArray(String[]::new))
                .param(instances.toArray(String[]::new))
                .query((row, n) -> instance(row))
                .list());
        Map<String, String> rootOf = new HashMap<>();
        instances.forEach(it -> rootOf.put(it, ""));
        rows.forEach(it -> rootOf.put(it.process(), it.root()));
        rows.addAll(jdbc.sql("""
                        SELECT id, process, key, element, type, called, number, state, reached, gone FROM engine_step
                        WHERE process = ANY (?) ORDER BY process, number, id
                        """)
                .param(rootOf.keySet().toArray(String[]::new))
                .query((row, n) -> step(row, rootOf))
                .list());
        return rows;
    }

    private static EngineRow instance(ResultSet row) throws SQLException {
        Map<String, String> values = new HashMap<>();
        values.put(HistoryValues.MODEL, text(row.getString("key")));
        values.put(HistoryValues.DEFINITION, text(row.getString("definition")));
        values.put(HistoryValues.BUSINESS_KEY, text(row.getString("about")));
        values.put(HistoryValues.CALLER, text(row.getString("caller")));
        values.put(HistoryValues.STARTED, time(row.getTimestamp("begun")));
        values.put(HistoryValues.ENDED, time(row.getTimestamp("ended")));
        values.put(HistoryValues.STATE, HistoryValues.instanceState(row.getString("state")));
        values.values().removeIf(String::isEmpty);
        return new EngineRow(text(row.getString("root")), row.getString("id"), HistoryValues.INSTANCE, values);
    }

    private static EngineRow step(ResultSet row, Map<String, String> rootOf) throws SQLException {
        Map<String, String> values = new HashMap<>();
        values.put(HistoryValues.MODEL, text(row.getString("key")));
        values.put(HistoryValues.ELEMENT, text(row.getString("element")));
        values.put(HistoryValues.TYPE, text(row.getString("type")));
        values.put(HistoryValues.CALLS, text(row.getString("called")));
        values.put(HistoryValues.ORDER, text(row.getString("number")));
        values.put(HistoryValues.STARTED, time(row.getTimestamp("reached")));
        if (row.getTimestamp("gone") != null) {
            values.put(HistoryValues.ENDED, time(row.getTimestamp("gone")));
            values.put(HistoryValues.STATE, HistoryValues.stepState(row.getInt("state")));
        }
        values.values().removeIf(String::isEmpty);
        String process = row.getString("process");
        return new EngineRow(text(rootOf.get(process)), process, HistoryValues.stepId(row.getString("id")), values);
    }
}
