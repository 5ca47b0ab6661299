package org.hito.testing;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.springframework.core.env.Environment;

/** Holds a lock as a long transaction of another instance would, on a connection outside the pool. */
public final class OtherInstanceLock implements AutoCloseable {

    private final Connection connection;

    private OtherInstanceLock(Environment settings, String name) throws SQLException {
        connection = DriverManager.getConnection(
                settings.getRequiredProperty("spring.datasource.url"),
                settings.getRequiredProperty("spring.datasource.username"),
                settings.getRequiredProperty("spring.datasource.password"));
        try (PreparedStatement lock = connection.prepareStatement("SELECT pg_advisory_lock(hashtextextended(?, 0))")) {
            lock.setString(1, name);
            lock.execute();
        }
    }

    public static OtherInstanceLock ofInitiative(Environment settings, Object initiative) throws SQLException {
        return new OtherInstanceLock(settings, "initiative:" + initiative);
    }

    /** A lock that initiatives share, such as {@code actor.organisations}. */
    public static OtherInstanceLock named(Environment settings, String name) throws SQLException {
        return new OtherInstanceLock(settings, name);
    }

    /** Returns once the lock is free. */
    @Override
    public void close() throws SQLException {
        try (connection;
                PreparedStatement unlock = connection.prepareStatement("SELECT pg_advisory_unlock_all()")) {
            unlock.execute();
        }
    }
}
