package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.hito.bench.data.EnlargeFolder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the benchmarks of all performance targets and prints one table. It compares Hito with the engine's own REST API,
 * with a bare starter, and with itself on the demonstration data alone. Servers run in separate processes, and they and
 * their data are removed afterwards.
 */
class HitoBench {

    private static final Path ALL = Path.of("target", "bench").toAbsolutePath();
    private static final Path SMALL = ALL.resolve("small");
    private static final Path FULL = ALL.resolve("full");
    private static final Path LARGE = ALL.resolve("large");

    /** The size of the large data as a multiple of the demo data. Lower it for a quick run. */
    private static final int TIMES = Integer.getInteger("hito.bench.times", 700);

    /** From this multiple of the demo data on, every list fills its page. */
    private static final int TIMES_OF_FULL = 25;

    private static Duration firstStart;

    @BeforeAll
    static void makeData() throws Exception {
        removeData();
        Files.createDirectories(ALL);
        try (Server first = Server.hito(SMALL)) {
            firstStart = first.start;
        }
        enlarge(FULL, TIMES_OF_FULL);
        enlarge(LARGE, TIMES);
    }

    private static void enlarge(Path data, int times) throws Exception {
        Server.copyData(SMALL, data);
        EnlargeFolder.enlarge(data, times);
    }

    @AfterAll
    static void removeData() throws IOException {
        FileSystemUtils.deleteRecursively(ALL);
    }

    @Test
    void runsAllBenchmarksWithoutFailures() throws Exception {
        Table table = new Table(Path.of("target", "bench.md"));
        table.note("First start, which plays the demonstration: %s. Large data: %d times the demonstration."
                .formatted(Row.seconds(firstStart.toNanos()), TIMES));
        List<Exception> failures = new AllBenchmarks(table, SMALL, FULL, LARGE).measure();
        System.out.println(table.text());
        assertThat(failures).isEmpty();
    }
}
