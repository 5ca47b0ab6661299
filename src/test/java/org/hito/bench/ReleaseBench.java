package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.hito.bench.Row.Aim;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.util.FileSystemUtils;

/**
 * Compares the main pages and task completion with the last released jar, on copies of the same data. Run it with {@code mvn
 * -Pbench verify -Dit.test=ReleaseBench}; it writes {@code target/bench-release.md}.
 */
class ReleaseBench {

    private static final Path DATA = Path.of("target", "bench-release").toAbsolutePath();

    /** How much longer than the release this version may take. */
    private static final double SLOWER = 1.1;

    private static final int WARM_PAGES = 100;
    private static final int PAGE_TURNS = 101;
    private static final int WARM_COMPLETIONS = 8;
    private static final int COMPLETION_TURNS = 21;

    /** Bounds the warm-up and the measurement of each row, so that a slow machine makes fewer turns instead of a longer run. */
    private static final Duration PER_PAGE = Duration.ofSeconds(7);

    private static final Duration PER_FORM = Duration.ofSeconds(40);

    private final Table table = new Table(Path.of("target", "bench-release.md"));

    @Test
    @Timeout(15 * 60)
    void againstTheLastRelease() throws Exception {
        Path releasedJar = ReleasedJar.find();
        Path before = DATA.resolve("released");
        Path after = DATA.resolve("current");
        FileSystemUtils.deleteRecursively(DATA);
        Files.createDirectories(DATA);
        // the release plays the demonstration, and this version upgrades a copy of it
        Server.jar(releasedJar, before, List.of()).close();
        Server.copyData(before, after);
        try (Server released = Server.jar(releasedJar, before, List.of());
                Server current = Server.jar(after, List.of())) {
            pages(current, released);
            completions("completions by REST, small form", current, released, ReadyTasks::next);
            completions("completions by REST, large form", current, released, ReadyTasks::withLongForm);
        }
        FileSystemUtils.deleteRecursively(DATA);

        System.out.println(table.text());
        assertThat(table.missed())
                .as("more than a tenth slower than the release; compare with the A/A column")
                .isEmpty();
    }

    private void pages(Server current, Server released) throws Exception {
        for (Pages.Page page : Pages.mainPages(new Person(released, "director"))) {
            Person now = new Person(current, page.by());
            Person before = new Person(released, page.by());
            Turns.Work openNow = () -> now.open(page.path());
            Turns.Work openBefore = () -> before.open(page.path());
            List<Turns.Work> sides = List.of(openNow, openBefore, openNow, openBefore);
            add(page.name(), Turns.medians(WARM_PAGES, PAGE_TURNS, PER_PAGE, sides));
        }
    }

    private void completions(String name, Server current, Server released, Function<ReadyTasks, Ready> form)
            throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Turns.Work now = completing(thread, current, form);
            Turns.Work before = completing(thread, released, form);
            double[] medians =
                    Turns.medians(WARM_COMPLETIONS, COMPLETION_TURNS, PER_FORM, List.of(now, before, now, before));
            add(name, medians);
        } finally {
            thread.shutdown();
        }
    }

    /** Measures nanoseconds per completion. */
    private static Turns.Work completing(ExecutorService thread, Server server, Function<ReadyTasks, Ready> form) {
        ReadyTasks ready = new ReadyTasks(server.port);
        Caller caller = new Caller(server, ready.bearer());
        return () -> 1e9 / Completions.inHito(thread, 1, caller, () -> form.apply(ready));
    }

    /** Each version is measured twice per turn, so that both get the same warm-up; the release's two results give the A/A control. */
    private void add(String name, double[] medians) throws Exception {
        table.add(Row.of(
                name,
                (medians[0] + medians[2]) / 2,
                (medians[1] + medians[3]) / 2,
                Row::millis,
                Aim.atMost(SLOWER),
                medians[3] / medians[1]));
    }
}
