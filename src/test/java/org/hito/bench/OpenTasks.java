package org.hito.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.bench.Row.Aim;
import org.hito.bench.data.LargeData;
import org.hito.bench.rest.EngineRest;
import org.hito.journey.ReadyTasks;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;

/** Benchmarks the first page of a user's open tasks through the REST API, with few and with many tasks. */
final class OpenTasks {

    static final int FEW = 1_000;
    static final int MANY = 100_000;

    private static final int WARM = 1_000;
    private static final int TURNS = 200;
    private static final String OURS = "/api/tasks?limit=25";
    private static final String NONE = "/api/tasks?initiative=" + new UUID(0, 0);
    private static final String WHO_ASKS = "/api/me";
    private static final String ALIVE = "/actuator/health/liveness";
    private static final String THEIRS = "/task?maxResults=25&assignee=" + EngineRest.ASSIGNEE;

    /** Selects a director's task, so that its copies belong to the same person. */
    private static final String IN_HITO =
            """
            SELECT (SELECT t.id FROM inbox_task t JOIN inbox_audience a ON a.task = t.id
                    JOIN initiative i ON a.key = 'director@' || i.id
                    WHERE t.state = 'OPEN' AND NOT t.held AND i.director = (SELECT id FROM person WHERE username = 'director')
                    ORDER BY t.id LIMIT 1),
                   (SELECT count(*) FROM inbox_task WHERE state = 'OPEN')
            """;

    private static final String IN_ENGINE =
            "SELECT (SELECT proc_inst_id_ FROM act_ru_task ORDER BY id_ LIMIT 1), (SELECT count(*) FROM act_ru_task)";

    private static final Map<String, String> TASK_IN_HITO =
            Map.of("inbox_task", "id", "inbox_audience", "task", "act_ru_task", "id_");

    private static final Map<String, String> PROCESS_IN_ENGINE = Map.of(
            "act_ru_execution", "proc_inst_id_",
            "act_ru_task", "proc_inst_id_",
            "act_hi_procinst", "proc_inst_id_",
            "act_hi_actinst", "proc_inst_id_",
            "act_hi_taskinst", "proc_inst_id_");

    private OpenTasks() {}

    /** Adds open tasks until there are as many as wanted. */
    static void fillHito(Path data, int wanted) throws Exception {
        fill(new ServedDatabase(data), TestServer.DATABASE, IN_HITO, TASK_IN_HITO, wanted);
    }

    static void fillEngine(Path data, String name, int wanted) throws Exception {
        fill(new ServedDatabase(data), name, IN_ENGINE, PROCESS_IN_ENGINE, wanted);
    }

    private static void fill(ServedDatabase served, String name, String query, Map<String, String> columns, int wanted)
            throws Exception {
        try (Connection superuser = served.superuser(name)) {
            String one;
            int open;
            try (Statement statement = superuser.createStatement();
                    ResultSet row = statement.executeQuery(query)) {
                row.next();
                one = row.getString(1);
                open = row.getInt(2);
            }
            if (one == null) {
                throw new IllegalStateException("No open task in " + name + " to make more of");
            }
            if (open < wanted) {
                LargeData.grow(superuser, wanted - open + 1, one, columns);
                try (Statement statement = superuser.createStatement()) {
                    // otherwise the measurement would run before PostgreSQL does this itself, within a minute
                    statement.execute("ANALYZE");
                }
            }
        }
    }

    /**
     * @param few Hito with few open tasks; {@code many} has many
     * @param engines the engine's REST API with few open tasks, and with many
     */
    static void measure(Table table, Server few, Server many, List<Server> engines) throws Exception {
        Caller hitoFew = new Caller(few, new ReadyTasks(few.port).bearer());
        Caller hitoMany = new Caller(many, new ReadyTasks(many.port).bearer());
        Caller nobody = new Caller(many, "");
        Caller engineFew = new Caller(engines.get(0), "");
        Caller engineMany = new Caller(engines.get(1), "");
        double[] medians = Turns.medians(
                WARM,
                TURNS,
                List.of(
                        () -> took(hitoFew, OURS),
                        () -> took(engineFew, THEIRS),
                        () -> took(hitoMany, OURS),
                        () -> took(engineMany, THEIRS),
                        () -> took(hitoFew, OURS),
                        () -> took(hitoFew, WHO_ASKS),
                        () -> took(hitoFew, NONE),
                        () -> took(hitoMany, NONE),
                        () -> took(nobody, ALIVE)));
        double control = medians[4] / medians[0];
        table.add(Row.of(
                "my tasks of %,d open, beside the engine's".formatted(FEW),
                medians[0],
                medians[1],
                Row::millis,
                Aim.atMost(0.5),
                control));
        table.add(Row.of(
                "my tasks of %,d open, beside the engine's".formatted(MANY),
                medians[2],
                medians[3],
                Row::millis,
                Aim.atMost(1),
                control));
        table.add(Row.of(
                "my tasks of %,d open, beside %,d".formatted(MANY, FEW),
                medians[2],
                medians[0],
                Row::millis,
                Aim.atMost(1.3),
                control));
        table.note(
                "In the same turns, telling a token who it is took %s, and a list without a task %s; with the large data that list took %s, and an answer that asks nobody who they are %s."
                        .formatted(
                                Row.millis(medians[5]),
                                Row.millis(medians[6]),
                                Row.millis(medians[7]),
                                Row.millis(medians[8])));
    }

    private static double took(Caller caller, String path) throws Exception {
        long begin = System.nanoTime();
        caller.get(path);
        return System.nanoTime() - begin;
    }
}
