package org.hito.modelling.comparison;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads past evaluations of DMN decision tables from the audit log, so that they can be replayed with a changed table.
 * It does not check who may see them.
 */
@Component
class RecordedEvaluations {

    static final int MAX_PER_TABLE = 200;

    /** The conditions match the index {@code audit_entry_evaluations}. */
    private static final String LATEST = """
            SELECT latest.stream, latest.seq FROM unnest(CAST(:decisions AS text[])) AS wanted (decision) CROSS JOIN LATERAL (
              SELECT stream, seq FROM audit_entry
              WHERE event IN ('initiative.check-completed', 'initiative.check-met', 'initiative.check-not-met', 'project.scope-clear',
                  'project.scope-flagged', 'project.gate-assessed', 'actor.firm-eligible', 'actor.firm-not-eligible',
                  'actor.firm-admitted', 'actor.firm-incomplete', 'actor.firm-to-decide', 'process.table-evaluated')
                AND split_part(split_part(leaf, '"reference":"', 2), ':', 1) = wanted.decision
              ORDER BY at DESC LIMIT :limit) latest
            """;

    record Recorded(String decision, HistoryEntry entry, Map<String, Object> inputs) {}

    private final JdbcClient jdbc;
    private final History history;

    RecordedEvaluations(JdbcClient jdbc, History history) {
        this.jdbc = jdbc;
        this.history = history;
    }

    /** The newest first. Entries whose inputs were erased are left out. */
    List<Recorded> latest(List<String> decisions) {
        List<History.EntryRef> places = jdbc.sql(LATEST)
                .param("decisions", decisions.toArray(String[]::new))
                .param("limit", MAX_PER_TABLE)
                .query(Rows.of(History.EntryRef.class))
                .list();
        Map<History.EntryRef, HistoryEntry> entries = history.at(places);
        return places.stream()
                .map(entries::get)
                .map(it -> new Recorded(String.valueOf(it.reference()).replaceFirst(":.*", ""), it, inputs(it)))
                .filter(it -> !it.inputs.isEmpty())
                .toList();
    }

    private static Map<String, Object> inputs(HistoryEntry entry) {
        Map<String, @Nullable Object> data = entry.data();
        Map<String, Object> inputs = new HashMap<>();
        if (data != null && data.get("inputs") instanceof Map<?, ?> recorded) {
            recorded.forEach((name, value) -> inputs.put(String.valueOf(name), value));
        } else if (data != null && data.get("gate") instanceof String gate) {
            // A gate assessment records its only input as a field of its own.
            inputs.put("gate", gate);
        }
        return inputs;
    }
}
