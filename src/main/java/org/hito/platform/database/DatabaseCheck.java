package org.hito.platform.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** Checks the database at startup and explains in one sentence why it cannot be used, before other components fail on it. */
final class DatabaseCheck {

    private static final int OLDEST = 14;
    private static final String COLLATION = "es-x-icu";

    private DatabaseCheck() {}

    static void of(JdbcConnectionDetails details) {
        // bypasses the pool, which retries for half a minute and reports the cause in many lines
        check(() -> DriverManager.getConnection(details.getJdbcUrl(), details.getUsername(), details.getPassword()));
    }

    static void of(DataSource dataSource) {
        check(dataSource::getConnection);
    }

    private static void check(Connector connector) {
        try (Connection connection = connector.connect()) {
            String product = connection.getMetaData().getDatabaseProductName();
            if (!"PostgreSQL".equals(product)) {
                throw new StartupRefused(
                        "Hito works with PostgreSQL only, and spring.datasource.url names a %s.".formatted(product));
            }
            requireVersion(connection.getMetaData().getDatabaseMajorVersion());
            requireCollation(connection);
        } catch (SQLException e) {
            throw new StartupRefused(errorMessage(e.getSQLState(), String.valueOf(e.getMessage())), e);
        }
    }

    private interface Connector {
        Connection connect() throws SQLException;
    }

    static void requireVersion(int major) {
        if (major < OLDEST) {
            throw new StartupRefused(
                    "Hito needs PostgreSQL %d or newer, and the database is PostgreSQL %d.".formatted(OLDEST, major));
        }
    }

    /** User-entered text is compared with this collation, regardless of the database's default. */
    private static void requireCollation(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found =
                        statement.executeQuery("SELECT 1 FROM pg_collation WHERE collname = '" + COLLATION + "'")) {
            if (!found.next()) {
                throw new StartupRefused(
                        "Hito sorts and finds words by the collation %s, and this PostgreSQL does not have it: it needs a PostgreSQL with ICU, as packages of all systems bring it."
                                .formatted(COLLATION));
            }
        }
    }

    private static String errorMessage(@Nullable String state, String message) {
        String reason = message.lines().findFirst().orElse("").strip();
        String kind = state == null ? "" : state;
        if (kind.startsWith("28")) {
            return "The database refuses the user or its password (%s): check spring.datasource.username and .password, spring.flyway.user and .password."
                    .formatted(reason);
        }
        if (kind.equals("3D000")) {
            return "The database that spring.datasource.url names does not exist (%s): create it first."
                    .formatted(reason);
        }
        return "The database that spring.datasource.url names cannot be reached (%s): check the address and that it is running."
                .formatted(reason);
    }
}
