package org.hito.bench;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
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

    private static final int WARM = 30;
    private static final int TURNS = 51;

    /** Five in a hundred are to be told apart, and one turn differs from the next by twenty. */
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final int EACH = 15;
    private static final int SIDES = 3;
    private static final int CONTESTED = 20;

    /** What completes a task. */
    private record Post(String path, String body) {}

    /**
     * Completions a second.
     *
     * @param control the second copy alone against the first alone
     */
    record Measured(double both, double one, double control) {}

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Queue<Post> prepared = new ArrayDeque<>();
    private final List<Caller> copies;
    private final List<Callable<Post>> preparers;

    private Copies(List<Caller> copies, List<Callable<Post>> preparers) {
        this.copies = copies;
        this.preparers = preparers;
    }

    static Copies ofHito(Server first, Server second) {
        ReadyTasks ready = new ReadyTasks(first.port);
        Caller caller = new Caller(first, ready.bearer());
        return new Copies(
                List.of(caller, caller.at(second)), List.of(inHito(ready), inHito(new ReadyTasks(second.port))));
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
        return new Copies(copies, copies.stream().map(Copies::inEngine).toList());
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
        double[] medians =
                Turns.medians(1, TURNS, PATIENCE, List.of(() -> complete(copies), () -> alone(0), () -> alone(1)));
        return new Measured(medians[0], (medians[1] + medians[2]) / 2, medians[2] / medians[1]);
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
        return Completions.aSecond(threads, clients) * EACH;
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
