package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.hito.HitoApplication;
import org.hito.testing.CachedDemonstration;
import org.hito.testing.ChildJvm;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** Runs the application in a separate process that can be killed, with the demonstration and its own database on disk. */
class KillableApplication implements AutoCloseable {

    /** Below the ephemeral port range, so that no other process takes the port while the application is down. */
    private static final int FIRST_PORT = 20_000;

    private static final int LAST_PORT = 30_000;

    private final Path folder;
    private final int port;
    private final ApiClient client;
    private @Nullable ChildJvm running;

    KillableApplication() throws IOException, SQLException {
        folder = Files.createTempDirectory("mortal");
        CachedDemonstration.begin(folder.resolve("data"));
        port = freePort();
        client = new ApiClient(port);
    }

    private static int freePort() throws IOException {
        while (true) {
            try (ServerSocket socket =
                    new ServerSocket(ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT))) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                continue;
            }
        }
    }

    /** The same client works across restarts, because issued tokens stay valid. */
    ApiClient client() {
        return client;
    }

    void start() throws IOException, InterruptedException {
        if (running == null || !running.isAlive()) {
            running = ChildJvm.start(
                    HitoApplication.class,
                    "--server.port=" + port,
                    "--hito.network.private-addresses=true",
                    "--hito.data-dir=" + folder.resolve("data"));
            running.awaitLine("Hito is ready");
        }
    }

    void kill() throws InterruptedException {
        if (running != null) {
            running.kill();
        }
    }

    /** Stops the application and asserts that its database stops too. */
    void assertStopsCleanly() throws InterruptedException {
        ChildJvm asked = Objects.requireNonNull(running);
        asked.stop();
        assertThat(asked.isAlive()).isFalse();
        Path database = folder.resolve("data/postgres/data");
        assertThat(database.resolve("PG_VERSION")).exists();
        assertThat(database.resolve("postmaster.pid")).doesNotExist();
    }

    /** Waits for the moment to kill the application, leaving the CPU to the workers. */
    static void awaitMoment(Callable<Boolean> moment) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(5))
                .until(moment);
    }

    /** Stops the application gracefully, so that its database stops too. */
    @Override
    public void close() throws IOException, InterruptedException {
        if (running != null) {
            running.stop();
        }
        FileSystemUtils.deleteRecursively(folder);
    }
}
