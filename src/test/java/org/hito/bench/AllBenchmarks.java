package org.hito.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.hito.bench.rest.EngineRest;
import org.hito.browser.PageWeight;
import org.hito.journey.ReadyTasks;
import org.hito.platform.database.ServedDatabase;
import org.springframework.util.FileSystemUtils;

/** Runs each benchmark with its reference system, one section of the results table at a time. */
final class AllBenchmarks {

    /** Selects benchmarks by name, for working on just one of them. */
    private static final Pattern WANTED =
            Pattern.compile(System.getProperty("hito.bench.only", ""), Pattern.CASE_INSENSITIVE);

    private final Table table;
    private final Path small;
    private final Path full;
    private final Path large;
    private final List<Exception> failures = new ArrayList<>();

    /**
     * @param small the data folder with the demo data
     * @param full a folder enlarged until every list fills its page
     * @param large a folder enlarged much further
     */
    AllBenchmarks(Table table, Path small, Path full, Path large) {
        this.table = table;
        this.small = small;
        this.full = full;
        this.large = large;
    }

    /** Runs the benchmarks and returns the failures of those that could not be measured. */
    List<Exception> measure() throws Exception {
        attempt("Starts", () -> Starts.measure(table, small));
        try (Server few = Server.hito(small)) {
            attempt("People at once", () -> Crowd.measure(table, few));
            long checkpoints = checkpoints();
            try (Server many = Server.hito(large)) {
                // an enlarged audit log is verified in full once; measure nothing else meanwhile
                Awaitility.await()
                        .atMost(Duration.ofMinutes(20))
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> checkpoints() > checkpoints);
                attempt("Pages", () -> pages(few, many));
                attempt("The slowest page", () -> SlowestPage.measure(table, many, large));
                attempt("What a page weighs", () -> weight(few));
                attempt("Beside the engine", () -> besideTheEngine(few, many));
            }
            // runs last, because it leaves one person with the tasks of thousands of initiatives
            attempt("Two instances", this::twoInstances);
        }
        return failures;
    }

    private void pages(Server few, Server many) throws Exception {
        try (Server enough = Server.hito(full)) {
            // the first pass overlaps with the scan of new entries that a server runs a minute after its start
            for (int i = 0; i < 2; i++) {
                Crowd.warm(many);
                Crowd.warm(enough);
                Quiet.await(large);
            }
            new Pages(few, enough, many).measure(table);
        }
    }

    /** All three are started here, so that their JIT compilers have had the same warm-up. */
    private void twoInstances() throws Exception {
        try (Server first = copy("first");
                Server second = copy("second");
                Server apart = Server.hito(small.resolveSibling("apart"), new ServedDatabase(small).another("apart"));
                Copies copies = new Copies(first, second, apart)) {
            copies.warm();
            Quiet.await(small);
            table.add(copies.measure());
            copies.noneTwice();
        }
    }

    private Server copy(String name) throws Exception {
        Path data = small.resolveSibling(name);
        // both instances need the keys that seal secret votes
        Path keys = small.resolve("secret-votes");
        if (Files.exists(keys)) {
            FileSystemUtils.copyRecursively(keys, data.resolve("secret-votes"));
        }
        return Server.copyOf(small, data);
    }

    private interface Part {
        void measure() throws Exception;
    }

    /** Failures are reported at the end, and the other benchmarks still run. */
    private void attempt(String name, Part part) throws IOException {
        if (!WANTED.matcher(name).find()) {
            return;
        }
        try {
            part.measure();
        } catch (Exception e) {
            failures.add(e);
            table.note(name + ": not measured, " + e);
        }
    }

    private long checkpoints() throws IOException {
        try (Stream<Path> files = Files.list(large.resolve("checkpoints"))) {
            return files.filter(it -> it.toString().endsWith(".json")).count();
        }
    }

    /** The plain engine gets its own databases on the same two servers, so that neither side has a better server. */
    void besideTheEngine(Server few, Server many) throws Exception {
        try (Server engineWithFew = engine(small);
                Server engineWithMany = engine(large)) {
            List<Server> engines = List.of(engineWithFew, engineWithMany);
            for (Server engine : engines) {
                new Caller(engine, "").post("/process-definition/key/" + EngineRest.PROCESS + "/start", "{}");
            }
            OpenTasks.fillHito(small, OpenTasks.FEW);
            OpenTasks.fillEngine(small, "engine", OpenTasks.FEW);
            OpenTasks.fillHito(large, OpenTasks.MANY);
            OpenTasks.fillEngine(large, "engine", OpenTasks.MANY);
            Quiet.await(large);
            OpenTasks.measure(table, few, many, engines);
            Completions completions = new Completions(few, engineWithFew);
            completions.measure(table, 1);
            completions.measure(table, 4);
        }
    }

    static Server engine(Path data) throws Exception {
        ServedDatabase served = new ServedDatabase(data);
        served.make("engine");
        return Server.of(
                EngineRest.class,
                "/engine",
                data.resolveSibling(data.getFileName() + "-engine.log"),
                served.address("engine"));
    }

    void weight(Server server) throws IOException {
        String task =
                new ReadyTasks(server.port).next().path().replace("/api", "").replace("/complete", "");
        Optional<PageWeight.Bytes> bytes = PageWeight.of(server.port, "director", task);
        if (bytes.isEmpty()) {
            table.note("No browser here: what a page weighs was not measured.");
            return;
        }
        table.note("The page of a task transfers %d KiB on the first visit and %d KiB on the next."
                .formatted(bytes.get().cold() / 1024, bytes.get().warm() / 1024));
    }
}
