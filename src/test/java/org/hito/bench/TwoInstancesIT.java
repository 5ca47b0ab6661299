package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.journey.ApiClient;
import org.hito.journey.KnownRaces;
import org.hito.journey.ReadyTasks;
import org.hito.journey.ReadyTasks.Ready;
import org.hito.platform.database.ServedDatabase;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Runs the jar twice on one database. */
@AtDepth(Depth.THOROUGH)
class TwoInstancesIT {
    private static final int CONTESTED = 20;
    private static final int RACED = 8;

    @Test
    @Timeout(15 * 60)
    void theirWritersTakeTurns(@TempDir Path folder) throws Exception {
        TestClock.followMachine();
        Path data = folder.resolve("first");
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Server first = Server.quickJar(Server.JAR, data, List.of());
                Server second = beside(data)) {
            ReadyTasks tasks = new ReadyTasks(first.port);
            List<Caller> callers =
                    List.of(new Caller(first.port, tasks.bearer()), new Caller(second.port, tasks.bearer()));
            for (int i = 0; i < CONTESTED; i++) {
                Ready task = tasks.next();
                List<Future<Boolean>> results = callers.stream()
                        .map(it -> threads.submit(() -> it.isTaken(task.path(), task.body())))
                        .toList();

                assertThat(List.of(results.get(0).get(), results.get(1).get())).containsExactlyInAnyOrder(true, false);
            }
            KnownRaces races = new KnownRaces(new ApiClient(first.port), new ApiClient(second.port));
            for (int i = 0; i < RACED; i++) {
                races.runAll();
            }
            try (Connection database = new ServedDatabase(data).superuser("postgres");
                    ResultSet row =
                            database.createStatement().executeQuery("SELECT sum(deadlocks) FROM pg_stat_database")) {
                row.next();
                assertThat(row.getLong(1)).as("deadlocks").isZero();
            }
        } finally {
            threads.shutdown();
            TestClock.reset();
        }
    }

    private static Server beside(Path first) throws Exception {
        Path data = first.resolveSibling("second");
        // both instances need the keys that seal secret votes
        Path keys = first.resolve("secret-votes");
        if (Files.exists(keys)) {
            FileSystemUtils.copyRecursively(keys, data.resolve("secret-votes"));
        }
        return Server.quickJar(Server.JAR, data, new ServedDatabase(first).settings());
    }
}
