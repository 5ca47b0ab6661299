package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.hito.bench.data.EnlargeFolder;
import org.hito.bench.data.GrowingPages;
import org.hito.bench.rest.EngineRest;
import org.hito.journey.ImportedLedgers;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * The benchmark of {@code mvn -Pbench verify}. It writes one table to {@code target/bench.md}. The last release creates the
 * demonstration, and every comparison starts from a copy of it. Servers run in separate processes.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HitoBench {
    private static final Path FOLDER = Path.of("target", "bench").toAbsolutePath();
    private static final Path DEMONSTRATION = FOLDER.resolve("demonstration");

    /** Copies of the demonstration's six initiatives. The default is ten times a large chamber. */
    private static final int TIMES = Integer.getInteger("hito.bench.times", 34);

    private static final int ENTRIES_PER_COPY = 1_470;

    /** Selects the parts by name. */
    private static final Pattern SELECTED =
            Pattern.compile(System.getProperty("hito.bench.only", ""), Pattern.CASE_INSENSITIVE);

    private static final Table RESULTS = new Table(Path.of("target", "bench.md"));

    @BeforeAll
    static void createFolder() throws Exception {
        removeData();
        Files.createDirectories(FOLDER);
    }

    /** It runs last, so that a miss does not cut the measurements short. */
    @AfterAll
    static void isNotSlowerThanTheRelease() {
        assertThat(RESULTS.missed())
                .filteredOn(it -> it.endsWith(LastRelease.ROW_SUFFIX))
                .as("slower than the release by more than the target allows; compare with the A/A column")
                .isEmpty();
    }

    @AfterAll
    static void removeData() throws IOException {
        FileSystemUtils.deleteRecursively(FOLDER);
    }

    @Test
    @Order(1)
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void largeChamber() throws Exception {
        assumeTrue(Stream.of("slowest", "api", "people", "history", "portfolio").anyMatch(HitoBench::selected));
        Path data = copyOfDemonstration("large");
        try (Server server = Server.hito(data)) {
            new ImportedLedgers(server.port).add(ENTRIES_PER_COPY);
            PortfolioPages.shareAll(server);
        }
        EnlargeFolder.enlarge(data, TIMES);
        long checkpoints = checkpoints(data);
        try (Server server = Server.hito(data);
                Connection superuser = new ServedDatabase(data).superuser(TestServer.DATABASE)) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(superuser, true));
            RESULTS.note(size(jdbc));
            Crowd.warm(server);
            // after its start, the server verifies the new audit entries and scans them for red flags
            Awaitility.await().atMost(Duration.ofMinutes(20)).until(() -> checkpoints(data) > checkpoints);
            Quiet.await(data);
            if (selected("slowest")) {
                new SlowestPage(server).measure(RESULTS, GrowingPages.in(jdbc));
            }
            if (selected("api")) {
                new ApiReads(server.port, jdbc).measure(RESULTS);
            }
            if (selected("history")) {
                HistoryPages.measure(RESULTS, server);
            }
            if (selected("portfolio")) {
                PortfolioPages.measure(RESULTS, server);
            }
            if (selected("people")) {
                Crowd.measure(RESULTS, server);
            }
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void demonstration() throws Exception {
        assumeTrue(Stream.of("release", "overview", "clients", "engine", "drafts", "starts")
                .anyMatch(HitoBench::selected));
        Path data = copyOfDemonstration("current");
        try (Server current = Server.hito(data)) {
            if (selected("release") || selected("overview") || selected("clients")) {
                try (Server released = release(copyOfDemonstration("released"))) {
                    LastRelease comparison = new LastRelease(current, released);
                    if (selected("release") || selected("overview")) {
                        comparison.measureOverviews(RESULTS);
                    }
                    if (selected("release")) {
                        comparison.measure(RESULTS);
                    }
                    if (selected("clients")) {
                        comparison.measureFourClients(RESULTS);
                    }
                }
            }
            if (selected("engine")) {
                try (Server engine = bareEngine(data)) {
                    Completions completions = new Completions(current, engine);
                    completions.measure(RESULTS, 4);
                    completions.measure(RESULTS, 1);
                }
            }
            if (selected("drafts")) {
                new Drafts(current).measure(RESULTS);
            }
        }
        if (selected("starts")) {
            Starts.measure(RESULTS, data);
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void passages() throws Exception {
        assumeTrue(selected("passages"));
        Path data = FOLDER.resolve("passages");
        try (Server server = Server.hito(data)) {
            PassageSearches.addFiles(server, data);
        }
        EnlargeFolder.enlarge(data, TIMES);
        try (Server server = Server.hito(data)) {
            PassageSearches.measure(RESULTS, server);
        }
    }

    /** On today's demonstration, whose texts and map have a real size. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void downloads() throws Exception {
        assumeTrue(selected("downloads"));
        try (Server server = Server.hito(FOLDER.resolve("downloads"))) {
            new Downloads(server).measure(RESULTS);
        }
    }

    private static boolean selected(String part) {
        return SELECTED.matcher(part).find();
    }

    private static Path copyOfDemonstration(String name) throws Exception {
        if (!Files.exists(DEMONSTRATION)) {
            release(DEMONSTRATION).close();
        }
        Server.copyData(DEMONSTRATION, FOLDER.resolve(name));
        return FOLDER.resolve(name);
    }

    private static Server release(Path data) throws Exception {
        // start.sh expects this file name
        Path jar = FOLDER.resolve("hito.jar");
        if (!Files.exists(jar)) {
            Files.copy(ReleasedJar.find(), jar);
        }
        return Server.service(jar, FOLDER.resolve("ready"), data, List.of());
    }

    /** It gets a database on Hito's PostgreSQL, so that neither side has a better server. */
    private static Server bareEngine(Path data) throws Exception {
        ServedDatabase served = new ServedDatabase(data);
        served.createDatabase("engine");
        return Server.of(EngineRest.class, "/engine", FOLDER.resolve("engine.log"), served.address("engine"));
    }

    private static String size(JdbcTemplate jdbc) {
        return jdbc.queryForObject("""
                SELECT format('Large chamber: %s initiatives, %s ledger entries, %s organisations, %s audit entries, %s.',
                  (SELECT count(*) FROM initiative), (SELECT count(*) FROM finance_movement), (SELECT count(*) FROM organisation),
                  (SELECT count(*) FROM audit_entry), pg_size_pretty(pg_database_size(current_database())))
                """, String.class);
    }

    private static long checkpoints(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("checkpoints"))) {
            return files.filter(it -> it.toString().endsWith(".json")).count();
        }
    }
}
