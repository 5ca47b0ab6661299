package org.hito.workflow.history;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditLog.EngineRow;
import org.hito.audit.AuditStream;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads what the audit log has recorded of the engine's history. */
@Component
class LoggedHistory {

    /** The condition of the index {@code audit_entry_engine_roots}. */
    private static final String HAS_ROWS = "strpos(leaf, '\"engine\":[') > 0";

    /** Values of a row, with the entry that holds them. */
    record Logged(EngineRow row, String stream, long seq) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;

    LoggedHistory(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** When the rows of an earlier version were recorded; empty if there were none. */
    Optional<Instant> baseline() {
        return jdbc.sql("SELECT at FROM audit_entry WHERE stream = ? AND event = ? ORDER BY seq LIMIT 1")
                .params(AuditStream.SYSTEM.name(), WorkflowAuditEvents.AUDIT_EARLIER_STEPS_RECORDED)
                .query((row, n) -> row.getTimestamp(1).toInstant())
                .optional();
    }

    /** The baseline is looked up first: without it, the search would read all entries of the earlier version. */
    boolean isEmpty() {
        return baseline().isEmpty()
                && !jdbc.sql("SELECT EXISTS (SELECT 1 FROM audit_entry WHERE " + HAS_ROWS + ")")
                        .query(Boolean.class)
                        .single();
    }

    List<String> roots() {
        return jdbc.sql("SELECT DISTINCT unnest(audit_engine_roots(leaf)) FROM audit_entry WHERE " + HAS_ROWS)
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** Each root is looked up on its own, because for many at once the planner would read the whole table. */
    List<Logged> rows(Set<String> roots) {
        List<Logged> found = new ArrayList<>();
        jdbc.sql("""
                        SELECT DISTINCT ON (e.stream, e.seq) e.stream, e.seq, e.leaf FROM unnest(?::text[]) AS asked (root)
                        CROSS JOIN LATERAL (SELECT stream, seq, leaf FROM audit_entry
                                            WHERE %s AND audit_engine_roots(leaf) @> ARRAY[asked.root] OFFSET 0) e
                        ORDER BY e.stream, e.seq
                        """.formatted(HAS_ROWS)).param(roots.toArray(String[]::new)).query(entry -> {
            found.addAll(rows(entry, roots));
        });
        return found;
    }

    private List<Logged> rows(ResultSet entry, Set<String> roots) throws SQLException {
        List<Logged> rows = new ArrayList<>();
        for (JsonNode instance : instances(entry.getString("leaf"))) {
            String root = text(instance.path("root"));
            if (roots.contains(root)) {
                for (Map.Entry<String, JsonNode> row : instance.path("rows").properties()) {
                    Map<String, String> values = new HashMap<>();
                    row.getValue().properties().forEach(it -> values.put(it.getKey(), text(it.getValue())));
                    rows.add(new Logged(
                            new EngineRow(root, text(instance.path("process")), row.getKey(), values),
                            entry.getString("stream"),
                            entry.getLong("seq")));
                }
            }
        }
        return rows;
    }

    /** An unreadable leaf proves nothing; the check of the chain reports it. */
    private JsonNode instances(String leaf) {
        try {
            return json.readTree(leaf).path("engine");
        } catch (JacksonException damaged) {
            return json.createArrayNode();
        }
    }

    private static String text(JsonNode value) {
        return value.isString() ? value.asString() : "";
    }
}
