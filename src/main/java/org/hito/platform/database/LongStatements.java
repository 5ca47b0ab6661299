package org.hito.platform.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Lets statements run for longer than the pool's {@code socketTimeout}. That timeout is short, because it is how a request
 * notices a connection that was dropped silently.
 */
public final class LongStatements {

    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final ThreadLocal<Boolean> ALLOWED = ThreadLocal.withInitial(() -> false);

    private LongStatements() {}

    /** Applies to the connections that the work takes. */
    public static void during(Runnable work) {
        boolean before = ALLOWED.get();
        ALLOWED.set(true);
        try {
            work.run();
        } finally {
            ALLOWED.set(before);
        }
    }

    /** Applies to the rest of the current transaction. */
    public static void allow(JdbcOperations jdbc) {
        jdbc.execute((ConnectionCallback<Connection>) LongStatements::extend);
    }

    static boolean areAllowed() {
        return ALLOWED.get();
    }

    /** The pool restores the timeout when it gets the connection back. */
    static Connection extend(Connection connection) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
        return connection;
    }
}
