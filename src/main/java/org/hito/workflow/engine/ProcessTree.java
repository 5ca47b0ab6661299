package org.hito.workflow.engine;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.engine.Processes.StepRun;
import org.hito.workflow.engine.Processes.Visits;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads a tree of process instances and their token positions, with two SQL statements for any tree. */
@Component
public class ProcessTree {

    private static final String PROCESSES = """
            SELECT p.id, p.key, p.definition, d.version_, p.state, p.caller, p.about FROM engine_process p JOIN act_re_procdef d ON d.id_ = p.definition
            """;

    private final JdbcClient jdbc;

    ProcessTree(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The roots are selected first, because in an as-of view a join would not use an index. */
    List<ProcessNode> of(String rootProcess, String businessKey) {
        List<Row> rows = rows(PROCESSES + """
                        WHERE p.root = ANY (ARRAY(SELECT id FROM engine_process WHERE about = ? AND key = ? AND caller IS NULL))
                        ORDER BY p.begun, p.id
                        """, businessKey, rootProcess);
        return roots(rows, true);
    }

    /** Returns the instances with this business key, without those that they called. */
    List<ProcessNode> single(String process, String businessKey) {
        List<Row> rows =
                rows(PROCESSES + "WHERE p.about = ? AND p.key = ? ORDER BY p.begun, p.id", businessKey, process);
        return roots(rows, false);
    }

    /** One instance, without those that it called. */
    public ProcessNode instance(String id) {
        return roots(rows(PROCESSES + "WHERE p.id = ?", id), false).get(0);
    }

    /** The instance and, if it runs a phase, the instances of that phase's earlier rounds. */
    public List<ProcessNode> withEarlierRounds(String id) {
        return roots(rows(PROCESSES + """
                JOIN engine_process own ON own.about = p.about AND own.key = p.key
                WHERE own.id = ? AND (p.id = own.id OR p.key LIKE 'phase-%') ORDER BY p.begun, p.id
                """, id), false);
    }

    private List<ProcessNode> roots(List<Row> rows, boolean children) {
        Map<String, Tokens> tokens = tokens(rows.stream().map(Row::id).toArray(String[]::new));
        Map<String, List<Row>> byParent = new HashMap<>();
        rows.stream()
                .filter(it -> it.parent != null)
                .forEach(it -> byParent.computeIfAbsent(it.parent, key -> new ArrayList<>())
                        .add(it));
        return rows.stream()
                .filter(it -> !children || it.parent == null)
                .map(it -> node(it, tokens, children ? byParent : Map.of()))
                .toList();
    }

    private static ProcessNode node(Row row, Map<String, Tokens> tokens, Map<String, List<Row>> byParent) {
        Tokens own = tokens.getOrDefault(row.id, new Tokens());
        String call = row.parent == null
                ? null
                : tokens.getOrDefault(row.parent, new Tokens()).calls.get(row.id);
        return new ProcessNode(
                row.id,
                row.definition,
                row.definitionId,
                row.version,
                row.businessKey,
                state(row.state),
                call,
                List.copyOf(own.active.keySet()),
                List.copyOf(own.finished.keySet()),
                Map.copyOf(own.visits),
                List.copyOf(own.runs),
                byParent.getOrDefault(row.id, List.of()).stream()
                        .map(it -> node(it, tokens, byParent))
                        .toList());
    }

    private static String state(String engine) {
        return switch (engine) {
            case "ACTIVE", "SUSPENDED", "COMPLETED" -> engine;
            default -> "CANCELLED";
        };
    }

    private List<Row> rows(String sql, Object... params) {
        return jdbc.sql(sql)
                .params(params)
                .query((row, n) -> new Row(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getInt(4),
                        row.getString(5),
                        row.getString(6),
                        row.getString(7)))
                .list();
    }

    private Map<String, Tokens> tokens(String[] processes) {
        Map<String, Tokens> tokens = new HashMap<>();
        jdbc.sql("""
                        SELECT process, element, gone, state, called, reached FROM engine_step
                        WHERE process = ANY (?) AND type <> 'multiInstanceBody' ORDER BY reached, number, id
                        """).param(processes).query(row -> {
            Tokens own = tokens.computeIfAbsent(row.getString(1), key -> new Tokens());
            String element = row.getString(2);
            Timestamp left = row.getTimestamp(3);
            Instant reached = row.getTimestamp(6).toInstant();
            Instant gone = left == null ? null : left.toInstant();
            own.runs.add(new StepRun(element, reached, gone, row.getInt(4) == CANCELLED, row.getString(5)));
            own.visits.merge(element, new Visits(reached, gone), Visits::and);
            if (left == null) {
                own.active.put(element, true);
            } else if (row.getInt(4) != CANCELLED) {
                own.finished.put(element, true);
            }
            if (row.getString(5) != null) {
                own.calls.put(row.getString(5), element);
            }
        });
        return tokens;
    }

    /** {@code ActivityInstanceState.CANCELED} in the engine's history. */
    private static final int CANCELLED = 2;

    private record Row(
            String id,
            String definition,
            String definitionId,
            int version,
            String state,
            @Nullable String parent,
            @Nullable String businessKey) {}

    private static class Tokens {
        final Map<String, Boolean> active = new LinkedHashMap<>();
        final Map<String, Boolean> finished = new LinkedHashMap<>();
        final Map<String, Visits> visits = new HashMap<>();
        final List<StepRun> runs = new ArrayList<>();
        final Map<String, String> calls = new HashMap<>();
    }
}
