package org.hito.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/**
 * Benchmarks task completion on two Hito instances that share a database, against two that have a database each. Both
 * pairs share the cores and the PostgreSQL server, so the ratio shows only the cost of sharing the data.
 */
final class Copies implements AutoCloseable {

    static final int CLIENTS = 4;

    /** The JIT compiler fully optimises a method after 5,000 calls. */
    private static final int WARM = 90;

    private static final int TURNS = 81;

    /** Long enough to detect a difference of 5% when consecutive turns vary by 20%. */
    private static final Duration PATIENCE = Duration.ofMinutes(8);

    private static final int OF_A_SIDE = CLIENTS * 15;
    private static final int CONTESTED = 20;

    /** The request that completes a task. */
    private record Post(String path, String body) {}

    /** @param prepared the prepared tasks in the instance's database */
    private record Copy(Caller caller, Callable<Post> preparer, Queue<Post> prepared) {}

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Copy first;
    private final Copy second;
    private final Copy apart;
    private final List<Copy> all;

    /** @param apart the instance with a database of its own */
    Copies(Server first, Server second, Server apart) {
        ReadyTasks ready = new ReadyTasks(first.port);
        ReadyTasks own = new ReadyTasks(apart.port);
        Caller caller = new Caller(first, ready.bearer());
        Queue<Post> shared = new ConcurrentLinkedQueue<>();
        this.first = new Copy(caller, inHito(ready), shared);
        this.second = new Copy(caller.at(second), inHito(new ReadyTasks(second.port)), shared);
        this.apart = new Copy(caller.at(apart, own.bearer()), inHito(own), new ConcurrentLinkedQueue<>());
        this.all = List.of(this.first, this.second, this.apart);
    }

    private static Callable<Post> inHito(ReadyTasks ready) {
        return () -> {
            Ready task = ready.next();
            return new Post(task.path(), task.body());
        };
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

    Row measure() throws Exception {
        List<List<Copy>> sides = List.of(List.of(first, second), List.of(first, apart), List.of(first, second));
        List<Turns.Work> work =
                sides.stream().<Turns.Work>map(side -> () -> complete(side)).toList();
        double[] aSecond = Turns.atOnePace(TURNS, PATIENCE, () -> prepare(sides), work);
        return Row.of(
                "completions by REST, " + CLIENTS
                        + " clients, two instances on one database against two on a database each",
                aSecond[0],
                aSecond[1],
                Row::aSecond,
                Row.Aim.atLeast(0.95),
                aSecond[2] / aSecond[0]);
    }

    /** Each client stays with one instance, as its connection would behind a load balancer. */
    private double complete(List<Copy> side) throws Exception {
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
        return Completions.aSecond(threads, clients) * OF_A_SIDE / CLIENTS;
    }

    /**
     * Prepares tasks for all sides of a turn at once, because preparing takes longer than completing and the machine's speed
     * drifts meanwhile.
     */
    private void prepare(List<List<Copy>> sides) throws Exception {
        List<Callable<Boolean>> preparing = new ArrayList<>();
        for (List<Copy> sharing : List.of(all.subList(0, 2), all.subList(2, all.size()))) {
            long asking = sides.stream()
                    .filter(side -> !Collections.disjoint(side, sharing))
                    .count();
            int ready = sharing.get(0).prepared.size();
            for (int i = ready; i < asking * OF_A_SIDE; i++) {
                // both instances prepare tasks, regardless of which one completes them
                Copy copy = sharing.get(i % sharing.size());
                preparing.add(() -> copy.prepared.add(copy.preparer.call()));
            }
        }
        for (Future<Boolean> task : threads.invokeAll(preparing)) {
            task.get();
        }
    }

    /** Both instances are asked to complete the same task at the same time. */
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
