package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.startup.StartupRefused;

/** A running PostgreSQL server with Hito's database and its two roles. */
record RunningServer(PostgresServer server, EmbeddedDatabasePasswords passwords, int port) {

    static final String DATABASE = "hito";
    static final String OWNER = "hito_owner";
    static final String APPLICATION = "hito_app";

    interface Work {
        void on(DatabaseOwnerCredentials database) throws IOException, SQLException;
    }

    /** @param folder the folder of the server's data, which are initialised if missing */
    static RunningServer start(
            PostgresPrograms programs, Path folder, Map<String, String> settings, EmbeddedDatabasePasswords passwords)
            throws IOException, SQLException {
        PostgresServer server = new PostgresServer(programs, folder, settings);
        server.initialise(passwords.superuser());
        RunningServer running = new RunningServer(server, passwords, server.start());
        try {
            running.prepare(settings);
            return running;
        } catch (SQLException | RuntimeException e) {
            server.stop();
            throw e;
        }
    }

    /** Runs a server for the duration of the work. */
    static void during(
            PostgresPrograms programs,
            Path folder,
            Map<String, String> settings,
            EmbeddedDatabasePasswords passwords,
            Work work)
            throws IOException, SQLException {
        DataFolder.createPrivate(folder);
        RunningServer running = start(programs, folder, settings, passwords);
        try {
            work.on(running.owned());
        } finally {
            running.server.stop();
        }
    }

    private void prepare(Map<String, String> settings) throws SQLException {
        try (Connection connection = connect(PostgresServer.SUPERUSER, "postgres");
                Statement statement = connection.createStatement()) {
            verify(statement, settings);
            role(statement, OWNER, passwords.owner());
            role(statement, APPLICATION, passwords.application());
            if (!exists(statement, "SELECT 1 FROM pg_database WHERE datname = '" + DATABASE + "'")) {
                statement.execute("CREATE DATABASE " + DATABASE + " OWNER " + OWNER);
            }
            statement.execute("REVOKE ALL ON DATABASE " + DATABASE + " FROM PUBLIC");
            statement.execute("GRANT CONNECT ON DATABASE " + DATABASE + " TO " + APPLICATION);
        }
    }

    private static void verify(Statement statement, Map<String, String> settings) throws SQLException {
        for (var setting : new TreeMap<>(settings).entrySet()) {
            try (ResultSet shown = statement.executeQuery("SHOW " + setting.getKey())) {
                shown.next();
                if (!setting.getValue().equals(shown.getString(1))) {
                    throw new StartupRefused(
                            "The embedded PostgreSQL runs with %s=%s where Hito needs %s: remove that setting from postgresql.auto.conf in its data folder."
                                    .formatted(setting.getKey(), shown.getString(1), setting.getValue()));
                }
            }
        }
    }

    private static void role(Statement statement, String name, String password) throws SQLException {
        if (!exists(statement, "SELECT 1 FROM pg_roles WHERE rolname = '" + name + "'")) {
            statement.execute("CREATE ROLE " + name + " LOGIN PASSWORD '" + password + "'");
        }
    }

    private static boolean exists(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            return row.next();
        }
    }

    Connection connect(String user, String database) throws SQLException {
        return DriverManager.getConnection(url(database), user, password(user));
    }

    DatabaseOwnerCredentials owned() {
        return owned(url(DATABASE), passwords);
    }

    static DatabaseOwnerCredentials owned(String url, EmbeddedDatabasePasswords passwords) {
        return new DatabaseOwnerCredentials(url, OWNER, passwords.owner(), APPLICATION);
    }

    String url(String database) {
        return url(port, database);
    }

    static String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    String password(String user) {
        return switch (user) {
            case PostgresServer.SUPERUSER -> passwords.superuser();
            case OWNER -> passwords.owner();
            default -> passwords.application();
        };
    }
}
