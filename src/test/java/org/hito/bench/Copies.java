package org.hito.bench;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.bench.Row.Aim;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/** Two copies of the application on one database, which share its tasks, beside one of them alone on the same cores. */
final class Copies {

    private static final int CLIENTS = 4;
    private static final int WARM = 30;
    private static final int TURNS = 51;

    /** Five in a hundred are to be told apart, and one turn differs from the next by twenty. */
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final int EACH = 15;
    private static final int CONTESTED = 20;

    private static final int SIDES = 3;

    private final Queue<Ready> prepared = new ArrayDeque<>();
    private final ReadyTasks ready;
    private final ReadyTasks bySecond;
    private final List<Caller> copies;

    Copies(Server first, Server second) {
        this.ready = new ReadyTasks(first.port);
        this.bySecond = new ReadyTasks(second.port);
        this.copies = List.of(new Caller(first, ready.bearer()), new Caller(second, ready.bearer()));
    }

    void warm() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (int i = 0; i < WARM; i++) {
                alone(threads, 0);
                alone(threads, 1);
            }
        } finally {
            threads.shutdown();
        }
    }

    void measure(Table table) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            double[] medians = Turns.medians(
                    1,
                    TURNS,
                    PATIENCE,
                    List.of(() -> complete(threads, copies), () -> alone(threads, 0), () -> alone(threads, 1)));
            table.add(Row.of(
                    "completions by REST, " + CLIENTS + " clients, two copies of Hito beside one",
                    medians[0],
                    (medians[1] + medians[2]) / 2,
                    Row::aSecond,
                    Aim.atLeast(0.95),
                    medians[2] / medians[1]));
            noneTwice(threads);
        } finally {
            threads.shutdown();
        }
    }

    private double alone(ExecutorService threads, int copy) throws Exception {
        return complete(threads, List.of(copies.get(copy)));
    }

    private double complete(ExecutorService threads, List<Caller> callers) throws Exception {
        if (prepared.isEmpty()) {
            prepare(threads);
        }
        List<Callable<String>> work = new ArrayList<>();
        for (int i = 0; i < CLIENTS * EACH; i++) {
            Ready task = prepared.remove();
            Caller caller = callers.get(i % callers.size());
            work.add(() -> caller.post(task.path(), task.body()));
        }
        return Completions.aSecond(threads, work);
    }

    /** For all sides of a turn at once: preparing takes longer than completing, and the machine changes its pace meanwhile. */
    private void prepare(ExecutorService threads) throws Exception {
        List<Callable<Ready>> preparing = new ArrayList<>();
        for (int i = 0; i < SIDES * CLIENTS * EACH; i++) {
            // both prepare, whoever completes
            preparing.add((i / 2 % 2 == 0 ? ready : bySecond)::next);
        }
        for (Future<Ready> task : threads.invokeAll(preparing)) {
            prepared.add(task.get());
        }
    }

    /** Both copies are asked for the same task at once. */
    private void noneTwice(ExecutorService threads) throws Exception {
        for (int i = 0; i < CONTESTED; i++) {
            Ready task = ready.next();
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
}
