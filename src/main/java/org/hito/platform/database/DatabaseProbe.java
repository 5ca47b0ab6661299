package org.hito.platform.database;

import com.zaxxer.hikari.HikariConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;

/** Tests the database over a connection of its own, so that a busy pool does not look like an outage. Not thread-safe. */
final class DatabaseProbe implements AutoCloseable {

    private static final int VALIDATION_SECONDS = 2;
    private static final String CONNECT_SECONDS = "3";

    /** The server is running, and the pool's connections still work. */
    private static final String TOO_MANY_CONNECTIONS = "53300";

    private final HikariConfig settings;
    private @Nullable Connection connection;

    DatabaseProbe(HikariConfig settings) {
        this.settings = settings;
    }

    /** Why the database cannot be used, or empty if it answers. One lost connection is not a failure. */
    Optional<String> failure() {
        try {
            if (connection != null && connection.isValid(VALIDATION_SECONDS)) {
                return Optional.empty();
            }
            close();
            connection = DriverManager.getConnection(settings.getJdbcUrl(), properties());
            // PgBouncer accepts connections while the server behind it is down.
            if (connection.isValid(VALIDATION_SECONDS)) {
                return Optional.empty();
            }
            return Optional.of("It accepts connections but does not answer.");
        } catch (SQLException e) {
            return TOO_MANY_CONNECTIONS.equals(e.getSQLState())
                    ? Optional.empty()
                    : Optional.of(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    private Properties properties() {
        Properties properties = new Properties();
        properties.putAll(settings.getDataSourceProperties());
        Optional.ofNullable(settings.getUsername()).ifPresent(it -> properties.setProperty("user", it));
        Optional.ofNullable(settings.getPassword()).ifPresent(it -> properties.setProperty("password", it));
        for (String timeout : List.of("loginTimeout", "connectTimeout", "socketTimeout")) {
            properties.setProperty(timeout, CONNECT_SECONDS);
        }
        return properties;
    }

    @Override
    public void close() {
        JdbcUtils.closeConnection(connection);
        connection = null;
    }
}
