package org.hito.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The connection pool. During an outage it fails at once, where the pool itself would let each caller wait for 30 seconds. */
final class FailFastDataSource extends DelegatingDataSource {

    static final String DOWN = "The database is down";

    private static final String CONNECTION_FAILURE = "08006";

    private final HikariDataSource pool;
    private volatile boolean down;
    private volatile boolean starting = true;

    FailFastDataSource(HikariDataSource pool) {
        super(pool);
        this.pool = pool;
    }

    static FailFastDataSource unwrap(DataSource source) throws SQLException {
        return source.unwrap(FailFastDataSource.class);
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (down) {
            throw new SQLTransientConnectionException(DOWN, CONNECTION_FAILURE);
        }
        Connection connection = pool.getConnection();
        return starting || LongStatements.areAllowed() ? LongStatements.extend(connection) : connection;
    }

    /** Migrations and data upgrades have ended. */
    void markStarted() {
        starting = false;
    }

    HikariDataSource pool() {
        return pool;
    }

    boolean isDown() {
        return down;
    }

    /** Also discards the pooled connections, which would otherwise be found broken one by one. */
    void markDown() {
        down = true;
        HikariPoolMXBean connections = pool.getHikariPoolMXBean();
        if (connections != null) {
            connections.softEvictConnections();
        }
    }

    void markUp() {
        down = false;
    }

    /** Wraps the pool that Spring Boot has configured, before anything else does. */
    static final class Installer implements BeanPostProcessor, Ordered {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof HikariDataSource pool ? new FailFastDataSource(pool) : bean;
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
