package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.startup.DemoByDefault;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** Opens the configured database for command-line tools, whether or not the application is running. */
public final class ConfiguredDatabase implements AutoCloseable {

    private static final int PORT_LINE = 3;

    private final DatabaseOwnerCredentials database;
    private final @Nullable EmbeddedDatabase started;

    private ConfiguredDatabase(DatabaseOwnerCredentials database, @Nullable EmbeddedDatabase started) {
        this.database = database;
        this.started = started;
    }

    public static ConfiguredDatabase open(Environment settings) {
        if (DemoByDefault.hasExternalDatabase(settings)) {
            return new ConfiguredDatabase(named(settings), null);
        }
        Path data = data(settings);
        if (!Files.exists(data.resolve("postgres/data"))) {
            throw new StartupRefused(
                    "There are no data in %s: name their folder with --hito.data-dir, or their database with --spring.datasource.url."
                            .formatted(data));
        }
        try {
            EmbeddedDatabase started = EmbeddedDatabase.open(data);
            return new ConfiguredDatabase(started.owned(), started);
        } catch (FolderInUse running) {
            return new ConfiguredDatabase(running(data), null);
        }
    }

    /** The configured data folder. */
    public static Path data(Environment settings) {
        return Path.of(settings.getProperty("hito.data-dir", "./data"))
                .toAbsolutePath()
                .normalize();
    }

    static DatabaseOwnerCredentials named(Environment settings) {
        String url = settings.getProperty("spring.datasource.url", "");
        String user = settings.getProperty("spring.datasource.username", "");
        boolean owned = settings.containsProperty("spring.flyway.user");
        return new DatabaseOwnerCredentials(
                settings.getProperty("spring.flyway.url", url),
                settings.getProperty("spring.flyway.user", user),
                settings.getProperty(owned ? "spring.flyway.password" : "spring.datasource.password", ""),
                user);
    }

    /** Finds the server that a running instance has started, from its PID file. */
    private static DatabaseOwnerCredentials running(Path data) {
        try {
            List<String> server = Files.readAllLines(data.resolve("postgres/data/postmaster.pid"));
            int port = Integer.parseInt(server.get(PORT_LINE).strip());
            return RunningServer.owned(
                    RunningServer.url(port, RunningServer.DATABASE),
                    EmbeddedDatabase.passwords(data.resolve("postgres")));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            throw new StartupRefused(
                    "The Hito on %s is just starting or stopping: try again in a minute.".formatted(data), e);
        }
    }

    public DatabaseOwnerCredentials owned() {
        return database;
    }

    @Override
    public void close() {
        if (started != null) {
            started.close();
        }
    }
}
