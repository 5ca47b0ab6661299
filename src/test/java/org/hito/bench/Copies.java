package org.hito.bench;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/** Two copies of a server on one database, which share its tasks, beside one of them alone on the same cores. */
final class Copies implements AutoCloseable {

    static final int CLIENTS = 4;

    /** Java translates a method for good once it has run 5,000 times. */
    private static final int WARM = 90;

    private static final int TURNS = 81;

    /** Five in a hundred are to be told apart, and one turn differs from the next by twenty. */
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    private static final int EACH = 15;
    private static final int SIDES = 3;
    private static final int CONTESTED = 20;

    /** What completes a task. */
    private record Post(String path, String body) {}

    /**
     * Completions a second.
     *
     * @param control the second copy alone against the first alone
     * @param ofBoth processor time of the servers for a completion while both are asked, without their database; nanoseconds
     * @param ofOne the same while one is
     */
    record Measured(double both, double one, double control, double ofBoth, double ofOne) {

        /** What is not the servers' of a completion is the database's, the client's, or waiting. */
        String times() {
            double cores = 1e9 * Runtime.getRuntime().availableProcessors();
            return "Of all cores a completion takes %s in Java and %s elsewhere with two copies, %s and %s with one."
                    .formatted(
                            Row.millis(ofBoth),
                            Row.millis(cores / both - ofBoth),
                            Row.millis(ofOne),
                            Row.millis(cores / one - ofOne));
        }
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Queue<Post> prepared = new ArrayDeque<>();
    private final Map<Integer, List<Double>> timesByCopies = new HashMap<>();
    private final List<Server> servers;
    private final List<Caller> copies;
    private final List<Callable<Post>> preparers;

    private Copies(List<Server> servers, List<Caller> copies, List<Callable<Post>> preparers) {
        this.servers = servers;
        this.copies = copies;
        this.preparers = preparers;
    }

    static Copies ofHito(Server first, Server second) {
        ReadyTasks ready = new ReadyTasks(first.port);
        Caller caller = new Caller(first, ready.bearer());
        return new Copies(
                List.of(first, second),
                List.of(caller, caller.at(second)),
                List.of(inHito(ready), inHito(new ReadyTasks(second.port))));
    }

    private static Callable<Post> inHito(ReadyTasks ready) {
        return () -> {
            Ready task = ready.next();
            return new Post(task.path(), task.body());
        };
    }

    /** Of the engine's own interface: what a second process on the same cores costs anybody. */
    static Copies ofEngine(Server first, Server second) {
        Caller caller = new Caller(first, "");
        List<Caller> copies = List.of(caller, caller.at(second));
        return new Copies(
                List.of(first, second),
                copies,
                copies.stream().map(Copies::inEngine).toList());
    }

    private static Callable<Post> inEngine(Caller engine) {
        return () -> new Post(Completions.readyIn(engine), Completions.TWO_SHORT);
    }

    void warm() throws Exception {
        for (int i = 0; i < WARM; i++) {
            alone(0);
            alone(1);
        }
    }

    Measured measure() throws Exception {
        timesByCopies.clear();
        double[] medians =
                Turns.medians(1, TURNS, PATIENCE, List.of(() -> complete(copies), () -> alone(0), () -> alone(1)));
        return new Measured(medians[0], (medians[1] + medians[2]) / 2, medians[2] / medians[1], time(2), time(1));
    }

    private double time(int asked) {
        return Row.median(
                timesByCopies.get(asked).stream().mapToDouble(it -> it).toArray());
    }

    private long processorTime() {
        return servers.stream().mapToLong(it -> it.processorTime().toNanos()).sum();
    }

    private double alone(int copy) throws Exception {
        return complete(List.of(copies.get(copy)));
    }

    /** Each client stays with one copy, as its connection does behind a balancer. */
    private double complete(List<Caller> callers) throws Exception {
        if (prepared.isEmpty()) {
            prepare();
        }
        Queue<Post> left = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < CLIENTS * EACH; i++) {
            left.add(prepared.remove());
        }
        List<Callable<String>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Caller caller = callers.get(i % callers.size());
            clients.add(() -> {
                for (Post task = left.poll(); task != null; task = left.poll()) {
                    caller.post(task.path(), task.body());
                }
                return "";
            });
        }
        long before = processorTime();
        double aSecond = Completions.aSecond(threads, clients) * EACH;
        timesByCopies
                .computeIfAbsent(callers.size(), it -> new ArrayList<>())
                .add((processorTime() - before) / (double) (CLIENTS * EACH));
        return aSecond;
    }

    /** For all sides of a turn at once: preparing takes longer than completing, and the machine changes its pace meanwhile. */
    private void prepare() throws Exception {
        List<Callable<Post>> preparing = new ArrayList<>();
        for (int i = 0; i < SIDES * CLIENTS * EACH; i++) {
            // both prepare, whoever completes
            preparing.add(preparers.get(i % preparers.size()));
        }
        for (Future<Post> task : threads.invokeAll(preparing)) {
            prepared.add(task.get());
        }
    }

    /** Both copies are asked for the same task at once. */
    void noneTwice() throws Exception {
        for (int i = 0; i < CONTESTED; i++) {
            Post task = preparers.get(0).call();
            List<Callable<Boolean>> work = new ArrayList<>();
            copies.forEach(it -> work.add(() -> it.isTaken(task.path(), task.body())));
            int taken = 0;
            for (Future<Boolean> done : threads.invokeAll(work)) {
                taken += done.get() ? 1 : 0;
            }
            if (taken != 1) {
                throw new IllegalStateException(task.path() + " was completed " + taken + " times by two copies");
            }
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
