package org.hito.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.hito.bench.Row.Aim;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;

/** Compares the main pages and task completion with the last release, on copies of the same data. */
final class LastRelease {
    static final String ROW_SUFFIX = " / release";

    /** On a quick page, a tenth is less than the noise. */
    static final Aim AIM = new Aim(1.1, false, Duration.ofMillis(2));

    private static final int MOST_TURNS = 101;

    /** The times are fixed, so that a slow machine makes fewer turns instead of a longer run. */
    private static final Duration WARM_UP = Duration.ofSeconds(50);

    private static final Duration PER_PAGE = Duration.ofSeconds(6);
    private static final Duration PER_FORM = Duration.ofSeconds(20);

    private final Server current;
    private final Server released;

    LastRelease(Server current, Server released) {
        this.current = current;
        this.released = released;
    }

    void measure(Table table) throws Exception {
        comparePages(table, Pages.mainPages(new Person(released.port, "director")));
        table.add(completions("completion, small form", 1, ReadyTasks::next));
        table.add(completions("completion, large form", 1, ReadyTasks::withLongForm));
    }

    void measureFourClients(Table table) throws Exception {
        table.add(completions("completion, small form, 4 clients", 4, ReadyTasks::next));
        table.add(completions("completion, large form, 4 clients", 4, ReadyTasks::withLongForm));
    }

    /** Call it before any completions, which register more initiatives. */
    void measureOverviews(Table table) throws Exception {
        comparePages(table, Pages.overviewsInCreation(new Person(released.port, "director")));
    }

    private void comparePages(Table table, List<Pages.Page> compared) throws Exception {
        Map<String, List<Turns.Work>> pages = new LinkedHashMap<>();
        for (Pages.Page page : compared) {
            Person now = new Person(current.port, page.by());
            Person before = new Person(released.port, page.by());
            pages.put(page.name(), List.of(() -> now.open(page.path()), () -> before.open(page.path())));
        }
        Turns.medians(
                0,
                MOST_TURNS,
                WARM_UP,
                pages.values().stream().flatMap(List::stream).toList());
        for (var page : pages.entrySet()) {
            table.add(compare(
                    page.getKey(),
                    PER_PAGE,
                    page.getValue().get(0),
                    page.getValue().get(1)));
        }
    }

    private Row completions(String name, int clients, Function<ReadyTasks, Ready> form) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            return compare(
                    name,
                    PER_FORM.multipliedBy(clients),
                    completing(threads, clients, current, form),
                    completing(threads, clients, released, form));
        } finally {
            threads.shutdown();
        }
    }

    /** Measures nanoseconds per completion. */
    private static Turns.Work completing(
            ExecutorService threads, int clients, Server server, Function<ReadyTasks, Ready> form) {
        ReadyTasks ready = new ReadyTasks(server.port);
        Caller caller = new Caller(server.port, ready.bearer());
        return () -> 1e9 / Completions.inHito(threads, clients, caller, () -> form.apply(ready));
    }

    /** Each version is measured twice per turn, so that both get the same warm-up; the release's two results give the A/A control. */
    private static Row compare(String name, Duration time, Turns.Work now, Turns.Work before) throws Exception {
        double[] medians = Turns.atOnePace(MOST_TURNS, time, List.of(now, before, now, before));
        return Row.of(
                name + ROW_SUFFIX,
                (medians[0] + medians[2]) / 2,
                (medians[1] + medians[3]) / 2,
                Row::millis,
                AIM,
                medians[3] / medians[1]);
    }
}
