package org.hito.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.hito.bench.Row.Aim;
import org.hito.journey.ApiClient;
import org.springframework.jdbc.core.JdbcTemplate;

/** Times every GET of the API on a large chamber, and compares the slowest with the director's Home. */
final class ApiReads {
    private static final Aim AIM = Aim.atMost(4);
    private static final int TURNS = 9;
    private static final int LISTED = 10;
    private static final List<String> READERS = List.of("auditor", "director", "admin", "secretary", "council1");

    /** Files, verifications and previews grow with their content. They are timed once, and have no aim. */
    private static final Pattern LONG_WORK =
            Pattern.compile("\\.[a-z]+$|/(pdf|export|verification|audit/records|portfolio/report|erasure|migration)$");

    private record Read(String route, String reader, String path, double nanos) {
        String line() {
            return Row.millis(nanos) + " " + reader + " " + path;
        }
    }

    private final Map<String, Caller> callers = new HashMap<>();
    private final Person director;
    private final ApiPaths paths;

    ApiReads(int port, JdbcTemplate jdbc) throws Exception {
        ApiClient client = new ApiClient(port);
        READERS.forEach(it -> callers.put(it, new Caller(port, client.bearerOf(it))));
        director = new Person(port, "director");
        paths = new ApiPaths(jdbc, client, READERS);
    }

    void measure(Table table) throws Exception {
        List<Read> reads = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        for (var route : paths.byRoute().entrySet()) {
            Optional<Read> read = slowest(route.getKey(), route.getValue());
            read.ifPresentOrElse(reads::add, () -> unanswered.add(route.getKey()));
            read.map(Read::line).ifPresent(System.out::println);
        }
        reads.sort(Comparator.comparingDouble(Read::nanos).reversed());
        List<String> lines = new ArrayList<>(reads.stream().map(Read::line).toList());
        unanswered.forEach(it -> lines.add("no record for " + it));
        Files.write(Path.of("target", "bench-api.txt"), lines);

        List<Read> ordinary =
                reads.stream().filter(it -> !isLongWork(it.route())).toList();
        table.note("%d routes of the API answered, and %d had no record. The median of the %d ordinary reads took %s."
                .formatted(
                        reads.size(),
                        unanswered.size(),
                        ordinary.size(),
                        Row.millis(Row.median(
                                ordinary.stream().mapToDouble(Read::nanos).toArray()))));
        for (Read read : reads.stream()
                .filter(it -> isLongWork(it.route()))
                .limit(2 * LISTED)
                .toList()) {
            table.note("Long work: " + read.line());
        }
        Turns.Work home = () -> director.open("/");
        Turns.medians(TURNS, TURNS, List.of(home));
        for (Read read : ordinary.subList(0, LISTED)) {
            Turns.Work work = () -> callers.get(read.reader()).time(read.path()).orElseThrow();
            double[] medians = Turns.medians(0, TURNS, List.of(work, home, home));
            table.add(Row.of(
                    read.reader() + " " + read.route() + " / Home",
                    medians[0],
                    (medians[1] + medians[2]) / 2,
                    Row::millis,
                    AIM,
                    medians[2] / medians[1]));
        }
    }

    /** An ordinary read is timed as every reader, twice, because the first request loads classes. Long work has one reader. */
    private Optional<Read> slowest(String route, List<String> candidates) throws IOException, InterruptedException {
        List<Read> reads = new ArrayList<>();
        for (String path : candidates) {
            for (String reader : READERS) {
                OptionalDouble first = callers.get(reader).time(path);
                if (first.isEmpty()) {
                    continue;
                }
                if (isLongWork(route)) {
                    reads.add(new Read(route, reader, path, first.getAsDouble()));
                    break;
                }
                double second = callers.get(reader).time(path).orElseThrow();
                reads.add(new Read(route, reader, path, Math.min(first.getAsDouble(), second)));
            }
        }
        return reads.stream().max(Comparator.comparingDouble(Read::nanos));
    }

    private static boolean isLongWork(String route) {
        return LONG_WORK.matcher(route).find();
    }
}
