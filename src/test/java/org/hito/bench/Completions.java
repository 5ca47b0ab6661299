package org.hito.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.hito.bench.Row.Aim;
import org.hito.bench.rest.EngineRest;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;
import tools.jackson.databind.json.JsonMapper;

/**
 * Benchmarks completing tasks through Hito's REST API against Camunda's own. Hito authenticates, checks permissions,
 * validates and writes the audit log; Camunda only stores the same fields as variables, or two short variables.
 */
final class Completions {

    private static final JsonMapper JSON = new JsonMapper();
    private static final int WARM = 20;
    private static final int TURNS = 41;
    private static final Duration PATIENCE = Duration.ofSeconds(24);
    private static final int EACH = 5;
    private static final String TWO_SHORT =
            "{\"variables\":{\"first\":{\"value\":\"one\",\"type\":\"String\"},\"second\":{\"value\":\"two\",\"type\":\"String\"}}}";

    private final ReadyTasks ready;
    private final Caller hito;
    private final Caller engine;

    Completions(Server hito, Server engine) {
        this.ready = new ReadyTasks(hito.port);
        this.hito = new Caller(hito.port, ready.bearer());
        this.engine = new Caller(engine.port, "");
    }

    void measure(Table table, int clients) throws Exception {
        String few = ready.variables(ready.withFewFields().data());
        String small = ready.variables(ready.next().data());
        String large = ready.variables(ready.withLongForm().data());
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            double[] medians = Turns.medians(
                    WARM,
                    TURNS,
                    PATIENCE,
                    List.of(
                            () -> inHito(threads, clients, hito, ready::next),
                            () -> inEngine(threads, clients, small),
                            () -> inHito(threads, clients, hito, ready::withLongForm),
                            () -> inEngine(threads, clients, large),
                            () -> inEngine(threads, clients, TWO_SHORT),
                            () -> inEngine(threads, clients, TWO_SHORT),
                            () -> inHito(threads, clients, hito, ready::withFewFields),
                            () -> inEngine(threads, clients, few)));
            String name = "completions by REST, " + (clients == 1 ? "1 client" : clients + " clients") + ", ";
            double control = medians[5] / medians[4];
            table.add(Row.of(name + sameFields(few), medians[6], medians[7], Row::aSecond, Aim.atLeast(1), control));
            table.add(Row.of(name + sameFields(small), medians[0], medians[1], Row::aSecond, Aim.atLeast(1), control));
            table.add(Row.of(name + sameFields(large), medians[2], medians[3], Row::aSecond, Aim.atLeast(1), control));
            table.add(Row.of(
                    name + "the large form against the engine with two short variables",
                    medians[2],
                    medians[4],
                    Row::aSecond,
                    Aim.atLeast(1),
                    control));
        } finally {
            threads.shutdown();
        }
    }

    private static String sameFields(String variables) {
        return "against the engine storing the same "
                + JSON.readTree(variables).path("variables").size() + " fields";
    }

    /** Completions per second; preparing the tasks is not measured. */
    static double inHito(ExecutorService threads, int clients, Caller hito, Supplier<Ready> tasks) throws Exception {
        List<Callable<String>> work = new ArrayList<>();
        for (int i = 0; i < clients * EACH; i++) {
            Ready task = tasks.get();
            String body = task.body();
            work.add(() -> hito.post(task.path(), body));
        }
        return aSecond(threads, work);
    }

    private double inEngine(ExecutorService threads, int clients, String variables) throws Exception {
        List<Callable<String>> work = new ArrayList<>();
        for (int i = 0; i < clients * EACH; i++) {
            String path = readyIn(engine);
            work.add(() -> engine.post(path, variables));
        }
        return aSecond(threads, work);
    }

    /** Starts a process and returns the path that completes its task. */
    private static String readyIn(Caller engine) throws Exception {
        String process = JSON.readTree(engine.post("/process-definition/key/" + EngineRest.PROCESS + "/start", "{}"))
                .path("id")
                .asString();
        String task = JSON.readTree(engine.get("/task?processInstanceId=" + process))
                .get(0)
                .path("id")
                .asString();
        return "/task/" + task + "/complete";
    }

    static double aSecond(ExecutorService threads, List<Callable<String>> work) throws Exception {
        long begin = System.nanoTime();
        for (Future<String> done : threads.invokeAll(work)) {
            done.get();
        }
        return work.size() * 1e9 / (System.nanoTime() - begin);
    }
}
