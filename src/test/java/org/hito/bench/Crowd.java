package org.hito.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Simulates many concurrent users who open pages without pausing. */
final class Crowd {

    private static final int PEOPLE = 50;

    /** The JIT compiler optimises hot code for some minutes, whereas a real server runs for weeks. */
    private static final Duration WARM = Duration.ofSeconds(45);

    private static final Duration LONG = Duration.ofSeconds(20);

    /** The number of concurrent sign-ins. A password check takes a tenth of a second on one core. */
    private static final int DOORS = 4;

    /** The users, in the proportions of a real community: most work on initiatives, some decide, a few only read. */
    private static final List<String> WHO = List.of(
            "director",
            "director",
            "professional",
            "professional",
            "secretary",
            "chair",
            "council1",
            "council2",
            "auditor",
            "advisor1");

    /** @param paths the pages that the person may open; frequently used ones are listed more than once */
    private record Visit(Person person, List<String> paths) {}

    private Crowd() {}

    /** With few users, so that the JIT compiler gets a share of the cores. */
    static void warm(Server server) throws Exception {
        open(visits(server, 2), WARM);
    }

    static void measure(Table table, Server server) throws Exception {
        List<Visit> visits = visits(server, PEOPLE);
        long begin = System.nanoTime();
        double[] took = open(visits, LONG);
        double rate = took.length * 1e9 / (System.nanoTime() - begin);
        long resident = server.resident();

        table.note(String.format(
                Locale.ROOT,
                "%d people at once without pauses: %s, median %s a page, %d MiB resident.",
                PEOPLE,
                Row.aSecond(rate),
                Row.millis(Row.median(took)),
                resident));
    }

    private static List<Visit> visits(Server server, int people) throws Exception {
        String initiative = Pages.initiative(new Person(server.port, "director"));
        // the most used pages are listed most often
        List<String> paths = List.of(
                "/",
                "/",
                "/",
                "/inbox",
                "/inbox",
                "/inbox",
                "/initiatives",
                initiative,
                initiative,
                initiative,
                initiative + "/history",
                "/projects",
                "/actors",
                "/decisions",
                "/calendar",
                "/search?q=energia");
        Map<String, List<String>> open = new HashMap<>();
        for (String who : Set.copyOf(WHO)) {
            Set<String> theirs = new Person(server.port, who).openOf(Set.copyOf(paths));
            open.put(who, paths.stream().filter(theirs::contains).toList());
        }
        List<Callable<Visit>> arrivals = new ArrayList<>();
        for (int i = 0; i < people; i++) {
            String who = WHO.get(i % WHO.size());
            arrivals.add(() -> new Visit(new Person(server.port, who), open.get(who)));
        }
        List<Visit> visits = new ArrayList<>();
        ExecutorService doors = Executors.newFixedThreadPool(DOORS);
        try {
            for (Future<Visit> in : doors.invokeAll(arrivals)) {
                visits.add(in.get());
            }
        } finally {
            doors.shutdown();
        }
        return visits;
    }

    /** Returns the time of each page in nanoseconds. */
    private static double[] open(List<Visit> visits, Duration time) throws Exception {
        Queue<Double> took = new ConcurrentLinkedQueue<>();
        long end = System.nanoTime() + time.toNanos();
        ExecutorService threads = Executors.newFixedThreadPool(visits.size());
        try {
            List<Callable<Void>> work = new ArrayList<>();
            for (int i = 0; i < visits.size(); i++) {
                Visit visit = visits.get(i);
                // Random gives similar first values for adjacent seeds
                SplittableRandom choice = new SplittableRandom(i);
                work.add(() -> {
                    while (System.nanoTime() < end) {
                        took.add(visit.person.open(visit.paths.get(choice.nextInt(visit.paths.size()))));
                    }
                    return null;
                });
            }
            for (Future<Void> done : threads.invokeAll(work)) {
                done.get();
            }
        } finally {
            threads.shutdown();
        }
        return took.stream().mapToDouble(it -> it).toArray();
    }
}
