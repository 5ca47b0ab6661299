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

    public static ConfiguredDatabase open(Environment environment) {
        if (DemoByDefault.hasExternalDatabase(environment)) {
            return new ConfiguredDatabase(named(environment), null);
        }
        Path data = data(environment);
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
    public static Path data(Environment environment) {
        return Path.of(environment.getProperty("hito.data-dir", "./data"))
                .toAbsolutePath()
                .normalize();
    }

    static DatabaseOwnerCredentials named(Environment environment) {
        String url = environment.getProperty("spring.datasource.url", "");
        String user = environment.getProperty("spring.datasource.username", "");
        boolean owned = environment.containsProperty("spring.flyway.user");
        return new DatabaseOwnerCredentials(
                environment.getProperty("spring.flyway.url", url),
                environment.getProperty("spring.flyway.user", user),
                environment.getProperty(owned ? "spring.flyway.password" : "spring.datasource.password", ""),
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
