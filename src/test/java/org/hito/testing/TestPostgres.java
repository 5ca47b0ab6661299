package org.hito.testing;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.Flyway;
import org.hito.platform.database.TestServer;
import org.hito.workflow.engine.EngineTables;
import org.hito.workflow.engine.MomentsInUtc;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * One embedded PostgreSQL per JVM, under {@code target/test-postgres}, with fsync off. {@link #fresh()} returns a new, fully
 * migrated database, copied from a template in about 50 ms. A test with a Spring context gets one through {@link HitoTest};
 * other tests call this class and need not close anything.
 */
public final class TestPostgres {

    /** Named after the migrations, so that a later JVM on the same server can reuse it. */
    private static final String TEMPLATE = "template_hito_" + migrationsDigest();

    private static final String COPY = "test_";
    private static final AtomicInteger COPIES = new AtomicInteger();
    private static final TestPostgres INSTANCE = new TestPostgres();

    private final TestServer server;
    private final Connection admin;

    /** A database, and the two roles that Hito has on it. */
    public record Database(
            String url, String owner, String ownerPassword, String application, String applicationPassword) {

        public Connection asOwner() throws SQLException {
            return java.sql.DriverManager.getConnection(url, owner, ownerPassword);
        }

        public Connection asApplication() throws SQLException {
            return java.sql.DriverManager.getConnection(url, application, applicationPassword);
        }
    }

    private TestPostgres() {
        try {
            server = TestServer.startBelow(Path.of("target", "test-postgres"));
            // stop after the Spring contexts, which would otherwise wait for the server
            SpringApplication.getShutdownHandlers().add(server::stop);
            admin = server.superuser("postgres");
            List<String> leftovers = leftovers();
            boolean reusable = leftovers.remove(TEMPLATE);
            for (String name : leftovers) {
                drop(name);
            }
            if (!reusable) {
                create(COPY + "migrating", "template1");
                migrate(database(COPY + "migrating"));
                execute("ALTER DATABASE " + COPY + "migrating RENAME TO " + TEMPLATE);
            }
            try (Connection template = server.superuser(TEMPLATE)) {
                TestClock.applyTo(template);
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** A new database with all migrations. */
    public static Database fresh() {
        return INSTANCE.copy(TEMPLATE);
    }

    /** A new database without tables. */
    public static Database empty() {
        return INSTANCE.copy("template1");
    }

    /** A new database with all migrations and the C locale, as on many servers. */
    public static Database ofLocaleC() {
        Database plain = INSTANCE.copy("template0 ENCODING 'UTF8' LOCALE_PROVIDER libc LOCALE 'C'");
        migrate(plain);
        return plain;
    }

    /** Returns a superuser connection, which may insert rows without triggers and foreign key checks. */
    public static Connection asSuperuser(String url) throws SQLException {
        return INSTANCE.server.superuser(name(url));
    }

    /** Copies a database after ending its connections, and returns the name of the copy. */
    static String saveAsTemplate(String url) throws SQLException {
        String name = name(url);
        INSTANCE.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + name + "'");
        INSTANCE.create(name + "_template", name);
        return name + "_template";
    }

    /** Replaces a database with a copy of the template, under the same name. */
    static void recreate(String url, String template) throws SQLException {
        INSTANCE.drop(name(url));
        INSTANCE.create(name(url), template);
    }

    private static String name(String url) {
        return url.substring(url.lastIndexOf('/') + 1);
    }

    private synchronized Database copy(String template) {
        String name = COPY + COPIES.incrementAndGet();
        try {
            create(name, template);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return database(name);
    }

    private Database database(String name) {
        return database(server, name);
    }

    static Database database(TestServer server, String name) {
        return new Database(
                server.url(name),
                server.owner(),
                server.password(server.owner()),
                server.application(),
                server.password(server.application()));
    }

    private void create(String name, String template) throws SQLException {
        execute("CREATE DATABASE " + name + " TEMPLATE " + template + " STRATEGY FILE_COPY OWNER " + server.owner());
    }

    private void drop(String name) throws SQLException {
        execute("DROP DATABASE " + name + " WITH (FORCE)");
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = admin.createStatement()) {
            statement.execute(sql);
        }
    }

    public static void migrate(Database database) {
        Flyway.configure()
                .dataSource(database.url(), database.owner(), database.ownerPassword())
                .javaMigrations(new EngineTables(), new MomentsInUtc(List.of(ZoneOffset.UTC)))
                .placeholders(Map.of("appRole", database.application()))
                .outOfOrder(true)
                .load()
                .migrate();
    }

    private List<String> leftovers() {
        return new ArrayList<>(JdbcClient.create(new SingleConnectionDataSource(admin, true))
                .sql("SELECT datname FROM pg_database WHERE datname ~ '^(test_|template_hito)'")
                .query(String.class)
                .list());
    }

    private static String migrationsDigest() {
        Path classes = BuildFingerprint.mainClasses();
        return new BuildFingerprint()
                .and(classes.resolve("db"))
                .and(classes.resolve(EngineTables.class.getPackageName().replace('.', '/')))
                .and(classes.resolve(MomentsInUtc.class.getPackageName().replace('.', '/')))
                .andLibraries()
                .hex()
                .substring(0, 16);
    }
}
