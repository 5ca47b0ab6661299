package org.hito.platform.database;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.hito.platform.startup.StartupRefused;

/** The embedded PostgreSQL server for tests: fast instead of durable, with capacity for many Spring contexts. */
public final class TestServer {

    /** The name of the database that the application uses in its data folder. */
    public static final String DATABASE = EmbeddedDatabase.DATABASE;

    private static final int PARALLEL_BUILDS = 8;

    /** Settings for speed. Statements are tracked only where a test enables it. */
    private static final Map<String, String> QUICK = Map.of(
            "fsync",
            "off",
            "synchronous_commit",
            "off",
            "full_page_writes",
            "off",
            "shared_preload_libraries",
            "pg_stat_statements",
            "pg_stat_statements.track",
            "none");

    private final EmbeddedDatabase database;

    private TestServer(EmbeddedDatabase database) {
        this.database = database;
    }

    /** Uses the first folder below {@code parent} that no other JVM has locked. Its binaries and data are reused. */
    public static TestServer startBelow(Path parent) throws Exception {
        Map<String, String> quick = new HashMap<>(EmbeddedDatabase.SETTINGS);
        quick.putAll(QUICK);
        quick.put("max_connections", "300");
        // Every test class opens new connections, and the default of 4,096 costs more than the rest of one.
        quick.put("scram_iterations", "1");
        // Its statistics would change the query plans at a random moment.
        quick.put("autovacuum", "off");
        for (int number = 1; ; number++) {
            Path folder = Files.createDirectories(parent.resolve(String.valueOf(number)));
            try {
                return new TestServer(EmbeddedDatabase.open(folder, quick));
            } catch (StartupRefused e) {
                if (number == PARALLEL_BUILDS || !e.getMessage().startsWith("Another Hito")) {
                    throw e;
                }
            }
        }
    }

    /** Starts the server as the application does, in the data folder that an application will use. */
    public static TestServer startAsInProduction(Path data) {
        return new TestServer(EmbeddedDatabase.open(data));
    }

    /** Starts the server with settings for bulk loading. They are not crash-safe, but the data can be regenerated. */
    public static TestServer startForBulkLoad(Path data) {
        Map<String, String> settings = new HashMap<>(EmbeddedDatabase.SETTINGS);
        settings.putAll(QUICK);
        settings.putAll(Map.of(
                "wal_level", "minimal",
                "max_wal_senders", "0",
                "max_wal_size", "8GB",
                "maintenance_work_mem", "256MB",
                "autovacuum", "off"));
        return new TestServer(EmbeddedDatabase.open(data, settings));
    }

    public Connection superuser(String name) throws SQLException {
        return database.connect(PostgresServer.SUPERUSER, name);
    }

    public String url(String name) {
        return database.url(name);
    }

    public String owner() {
        return EmbeddedDatabase.OWNER;
    }

    public String application() {
        return EmbeddedDatabase.APPLICATION;
    }

    public String password(String user) {
        return database.password(user);
    }

    public void stop() {
        database.close();
    }
}
