package org.hito.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/**
 * Two copies of a server on one database, which share its tasks, beside one of them alone on the same cores. Where a third has a
 * database of its own, it works beside the first as well: that pair shares the cores and PostgreSQL, but no data.
 */
final class Copies implements AutoCloseable {

    static final int CLIENTS = 4;

    /** Java translates a method for good once it has run 5,000 times. */
    private static final int WARM = 90;

    private static final int TURNS = 81;

    /** Five in a hundred are to be told apart, and one turn differs from the next by twenty. */
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    private static final int OF_A_SIDE = CLIENTS * 15;
    private static final int CONTESTED = 20;

    /** What completes a task. */
    private record Post(String path, String body) {}

    /** @param prepared the tasks of its database */
    private record Copy(Server server, Caller caller, Callable<Post> preparer, Queue<Post> prepared) {}

    /** @param inJava processor time of the servers for a completion, without their database; nanoseconds */
    record Side(double aSecond, double inJava) {

        /** What is not the servers' of a completion is the database's, the client's, or waiting. */
        String times() {
            double cores = 1e9 * Runtime.getRuntime().availableProcessors();
            return "%s, of all cores %s in Java and %s elsewhere"
                    .formatted(Row.aSecond(aSecond), Row.millis(inJava), Row.millis(cores / aSecond - inJava));
        }
    }

    /** @param control the second copy alone against the first alone */
    record Measured(Side both, Side one, double control, Optional<Side> apart) {

        String times() {
            return "One copy completes %s; two on one database %s.".formatted(one.times(), both.times())
                    + apart.map(it -> " Two on a database each: " + it.times() + ".")
                            .orElse("");
        }
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Copy first;
    private final Copy second;
    private final List<Copy> all;

    private Copies(List<Copy> all) {
        this.all = all;
        this.first = all.get(0);
        this.second = all.get(1);
    }

    /** @param apart one with a database of its own */
    static Copies ofHito(Server first, Server second, Server apart) {
        ReadyTasks ready = new ReadyTasks(first.port);
        ReadyTasks own = new ReadyTasks(apart.port);
        Caller caller = new Caller(first, ready.bearer());
        Queue<Post> shared = new ConcurrentLinkedQueue<>();
        return new Copies(List.of(
                new Copy(first, caller, inHito(ready), shared),
                new Copy(second, caller.at(second), inHito(new ReadyTasks(second.port)), shared),
                new Copy(apart, caller.at(apart, own.bearer()), inHito(own), new ConcurrentLinkedQueue<>())));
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
        Queue<Post> shared = new ConcurrentLinkedQueue<>();
        return new Copies(List.of(inEngine(first, caller, shared), inEngine(second, caller.at(second), shared)));
    }

    private static Copy inEngine(Server server, Caller engine, Queue<Post> shared) {
        return new Copy(server, engine, () -> new Post(Completions.readyIn(engine), Completions.TWO_SHORT), shared);
    }

    void warm() throws Exception {
        List<List<Copy>> alone = all.stream().map(List::of).toList();
        for (int i = 0; i < WARM; i++) {
            prepare(alone);
            for (List<Copy> side : alone) {
                complete(side);
            }
        }
    }

    Measured measure() throws Exception {
        List<List<Copy>> sides = new ArrayList<>(List.of(List.of(first), List.of(second)));
        all.stream().skip(1).forEach(it -> sides.add(List.of(first, it)));
        List<List<Double>> shares = new ArrayList<>();
        List<Turns.Work> work = new ArrayList<>();
        for (List<Copy> side : sides) {
            List<Double> ofJava = new ArrayList<>();
            shares.add(ofJava);
            work.add(() -> {
                Side once = complete(side);
                // as a share of the time that went by, which the pace of the machine does not change
                ofJava.add(once.inJava * once.aSecond);
                return once.aSecond;
            });
        }
        double[] aSecond = Turns.atOnePace(TURNS, PATIENCE, () -> prepare(sides), work);
        List<Side> found = IntStream.range(0, sides.size())
                .mapToObj(n -> new Side(
                        aSecond[n],
                        Row.median(shares.get(n).stream().mapToDouble(it -> it).toArray()) / aSecond[n]))
                .toList();
        Side one = new Side((aSecond[0] + aSecond[1]) / 2, (found.get(0).inJava + found.get(1).inJava) / 2);
        return new Measured(
                found.get(2),
                one,
                aSecond[1] / aSecond[0],
                found.stream().skip(3).findFirst());
    }

    private long processorTime() {
        return all.stream().mapToLong(it -> it.server.processorTime().toNanos()).sum();
    }

    /** Each client stays with one copy, as its connection does behind a balancer. */
    private Side complete(List<Copy> side) throws Exception {
        AtomicInteger left = new AtomicInteger(OF_A_SIDE);
        List<Callable<String>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Copy copy = side.get(i % side.size());
            clients.add(() -> {
                while (left.getAndDecrement() > 0) {
                    Post task = copy.prepared.remove();
                    copy.caller.post(task.path(), task.body());
                }
                return "";
            });
        }
        long before = processorTime();
        double aSecond = Completions.aSecond(threads, clients) * OF_A_SIDE / CLIENTS;
        return new Side(aSecond, (processorTime() - before) / (double) OF_A_SIDE);
    }

    /** For all sides of a turn at once: preparing takes longer than completing, and the machine changes its pace meanwhile. */
    private void prepare(List<List<Copy>> sides) throws Exception {
        List<Callable<Boolean>> preparing = new ArrayList<>();
        for (List<Copy> sharing : List.of(all.subList(0, 2), all.subList(2, all.size()))) {
            long asking = sides.stream()
                    .filter(side -> !Collections.disjoint(side, sharing))
                    .count();
            int ready = sharing.isEmpty() ? 0 : sharing.get(0).prepared.size();
            for (int i = ready; i < asking * OF_A_SIDE; i++) {
                // both prepare, whoever completes
                Copy copy = sharing.get(i % sharing.size());
                preparing.add(() -> copy.prepared.add(copy.preparer.call()));
            }
        }
        for (Future<Boolean> task : threads.invokeAll(preparing)) {
            task.get();
        }
    }

    /** Both copies are asked for the same task at once. */
    void noneTwice() throws Exception {
        for (int i = 0; i < CONTESTED; i++) {
            Post task = first.preparer.call();
            List<Callable<Boolean>> work = new ArrayList<>();
            List.of(first, second).forEach(it -> work.add(() -> it.caller.isTaken(task.path(), task.body())));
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
