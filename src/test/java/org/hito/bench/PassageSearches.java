package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.hito.bench.Row.Aim;
import org.hito.journey.ApiClient;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;
import org.hito.testing.Pdfs;

/** Compares a search in 5,000 files of 20 pages with its reader's Home. */
final class PassageSearches {
    private static final Aim AIM = Aim.atMost(4);
    private static final int TURNS = 15;

    /** With the demonstration's own files, that makes 147 for each of 34 copies. */
    private static final int UPLOADS = 52;

    private static final int PAGES = 20;
    private static final int WORDS_PER_PAGE = 350;
    private static final int VOCABULARY = 60_000;
    private static final List<String> COMMON = List.of("de", "la", "empresas", "mercado", "producción", "estrategia");
    private static final List<String> SYLLABLES =
            List.of("ba ca ción con da de do es ga la le li ma men mi na no pa pro ra re ri sa se ta te ti to tra ve"
                    .split(" "));

    private PassageSearches() {}

    /** The new files are drafts, so a council member may read none of the newest. The demonstration's files get the same pages. */
    static void addFiles(Server server, Path data) throws Exception {
        ApiClient client = new ApiClient(server.port);
        List<String> initiatives = client.get("director", "/api/initiatives")
                .body()
                .path("items")
                .valueStream()
                .filter(it -> List.of("IN_CREATION", "OPERATING")
                        .contains(it.path("status").asString()))
                .map(it -> it.path("id").asString())
                .toList();
        Random random = new Random(1);
        for (int i = 0; i < UPLOADS; i++) {
            List<String> pages =
                    Stream.generate(() -> page(random)).limit(PAGES).toList();
            client.upload(
                            "director",
                            initiatives.get(i % initiatives.size()),
                            "estudio-" + i + ".pdf",
                            Pdfs.withText(pages))
                    .must(201);
        }
        awaitIndex(server);
        try (Connection superuser = new ServedDatabase(data).superuser(TestServer.DATABASE);
                Statement statement = superuser.createStatement()) {
            statement.execute("""
                    UPDATE document_text t SET state = 'PARTIAL', pages = pages[1:1] || (SELECT o.pages[2:] FROM document_text o
                      WHERE cardinality(o.pages) > 1 ORDER BY md5(o.document::text || t.document) LIMIT 1)
                    WHERE cardinality(pages) = 1;
                    UPDATE search_progress SET seq = -1
                    """);
        }
        awaitIndex(server);
    }

    /** The frequencies of its words follow Zipf's law. */
    private static String page(Random random) {
        return Stream.generate(() -> word((int) Math.pow(VOCABULARY, random.nextDouble()) - 1))
                .limit(WORDS_PER_PAGE)
                .collect(Collectors.joining(" "));
    }

    private static String word(int rank) {
        if (rank < COMMON.size()) {
            return COMMON.get(rank);
        }
        StringBuilder word = new StringBuilder();
        for (int rest = rank; rest > 0; rest /= SYLLABLES.size()) {
            word.append(SYLLABLES.get(rest % SYLLABLES.size()));
        }
        return word.toString();
    }

    private static void awaitIndex(Server server) {
        ApiClient client = new ApiClient(server.port);
        Awaitility.await()
                .atMost(Duration.ofMinutes(30))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> !client.get("director", "/api/search").body().has("indexed"));
    }

    static void measure(Table table, Server server) throws Exception {
        awaitIndex(server);
        Crowd.warm(server);

        for (String name : List.of("director", "council1")) {
            Person reader = new Person(server.port, name);
            Turns.Work home = () -> reader.open("/");
            for (String word : List.of("huracanes", "empresas")) {
                String path = "/search?q=" + word;
                assertThat(reader.body(path)).contains("<mark");
                double[] medians = Turns.medians(4 * TURNS, TURNS, List.of(() -> reader.open(path), home, home));
                table.add(Row.of(
                        name + " " + path + " / Home",
                        medians[0],
                        (medians[1] + medians[2]) / 2,
                        Row::millis,
                        AIM,
                        medians[2] / medians[1]));
            }
        }
    }
}
