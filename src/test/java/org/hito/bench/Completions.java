package org.hito.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.bench.Row.Aim;
import org.hito.bench.rest.EngineRest;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;
import tools.jackson.databind.json.JsonMapper;

/**
 * Completing a task by REST: in Hito with token, rights, validation, entry and trail; in the engine with two short variables, and
 * with all fields of the same form as variables.
 */
final class Completions {

    private static final Aim AIM = Aim.atLeast(1);
    private static final JsonMapper JSON = new JsonMapper();
    private static final int WARM = 20;
    private static final int TURNS = 11;
    private static final int EACH = 15;
    static final String TWO_SHORT =
            "{\"variables\":{\"first\":{\"value\":\"one\",\"type\":\"String\"},\"second\":{\"value\":\"two\",\"type\":\"String\"}}}";

    private final ReadyTasks ready;
    private final Caller hito;
    private final Caller engine;
    private String allFields = "";
    private int fields;

    Completions(Server hito, Server engine) {
        this.ready = new ReadyTasks(hito.port);
        this.hito = new Caller(hito, ready.bearer());
        this.engine = new Caller(engine, "");
    }

    void measure(Table table, int clients) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            double[] medians = Turns.medians(
                    WARM,
                    TURNS,
                    List.of(
                            () -> inHito(threads, clients),
                            () -> inEngine(threads, clients, false),
                            () -> inEngine(threads, clients, true),
                            () -> inEngine(threads, clients, false)));
            String name = "completions by REST, " + (clients == 1 ? "1 client" : clients + " clients");
            double control = medians[3] / medians[1];
            table.add(Row.of(
                    name + ", beside the engine's with two short variables",
                    medians[0],
                    medians[1],
                    Row::aSecond,
                    AIM,
                    control));
            table.add(Row.of(
                    name + ", beside the engine's with the form's " + fields + " fields",
                    medians[0],
                    medians[2],
                    Row::aSecond,
                    AIM,
                    control));
        } finally {
            threads.shutdown();
        }
    }

    private double inHito(ExecutorService threads, int clients) throws Exception {
        List<Callable<String>> work = new ArrayList<>();
        for (int i = 0; i < clients * EACH; i++) {
            Ready task = ready.withLongForm();
            String body = task.body();
            if (allFields.isEmpty()) {
                allFields = ready.variables(task.data());
                fields = JSON.readTree(allFields).path("variables").size();
            }
            work.add(() -> hito.post(task.path(), body));
        }
        return aSecond(threads, work);
    }

    private double inEngine(ExecutorService threads, int clients, boolean withFields) throws Exception {
        if (withFields && allFields.isEmpty()) {
            // the form is known once Hito has had its turn
            inHito(threads, clients);
        }
        List<Callable<String>> work = new ArrayList<>();
        for (int i = 0; i < clients * EACH; i++) {
            String path = readyIn(engine);
            work.add(() -> engine.post(path, withFields ? allFields : TWO_SHORT));
        }
        return aSecond(threads, work);
    }

    /** Starts a process, and answers where its task is completed. */
    static String readyIn(Caller engine) throws Exception {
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
