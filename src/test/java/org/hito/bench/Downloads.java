package org.hito.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.testing.TestClock;

/** Times the files of the demonstration's largest initiative on a warm server. The slowest download of each kind counts. */
final class Downloads {

    private static final Row.Aim AIM = Row.Aim.atMost(1.0);
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int DAYS = 9;
    private static final Pattern INITIATIVE = Pattern.compile("/initiatives/[0-9a-f-]{36}");

    private final Person director;

    Downloads(Server server) throws IOException, InterruptedException {
        director = new Person(server.port, "director");
    }

    void measure(Table table) throws IOException, InterruptedException {
        String measured = initiatives("?q=energia").get(0);
        Map<String, List<String>> files = files(measured);
        for (String other : initiatives("")) {
            if (!other.equals(measured)) {
                director.openOf(
                        files(other).values().stream().flatMap(List::stream).collect(Collectors.toSet()));
            }
        }
        for (var kind : files.entrySet()) {
            double slowest = 0;
            for (String path : kind.getValue()) {
                slowest = Math.max(slowest, director.open(path));
            }
            table.add(Row.of(kind.getKey() + " / three seconds", slowest, LIMIT.toNanos(), Row::millis, AIM, 0));
        }
    }

    /** The server keeps the PDFs that it has printed, so each path is another day or phase. */
    private static Map<String, List<String>> files(String initiative) {
        Map<String, List<String>> files = new LinkedHashMap<>();
        for (String file : List.of("document.pdf", "document.docx", "map.svg", "map.png")) {
            files.put(
                    file,
                    IntStream.range(0, DAYS)
                            .mapToObj(it -> initiative + "/" + file
                                    + (it == 0 ? "" : "?at=" + TestClock.today().minusDays(it)))
                            .toList());
        }
        files.put(
                "questions.docx",
                Stream.of(Phase.values())
                        .map(it -> initiative + "/phases/" + it + "/questions.docx")
                        .toList());
        files.put(
                "dossier.pdf",
                Stream.of(Phase.values())
                        .map(it -> initiative + "/dossier.pdf?phase=" + it)
                        .toList());
        return files;
    }

    private List<String> initiatives(String filter) throws IOException, InterruptedException {
        return INITIATIVE
                .matcher(director.body("/initiatives" + filter))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
