package org.hito.platform.database;

import com.zaxxer.hikari.HikariPoolMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Publishes metrics of the database, the connection pool and the disk. It runs before the other metrics and detects an
 * outage, so that their queries do not wait for an unreachable database.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class DatabaseMetrics implements MeterBinder {

    private final FailFastDataSource source;
    private final DatabaseMonitor monitor;
    private final DiskSpace diskSpace;
    private final JdbcClient jdbc;

    DatabaseMetrics(DataSource source, DatabaseMonitor monitor, DiskSpace diskSpace, JdbcClient jdbc)
            throws SQLException {
        this.source = FailFastDataSource.unwrap(source);
        this.monitor = monitor;
        this.diskSpace = diskSpace;
        this.jdbc = jdbc;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        boolean up = monitor.check();
        Gauge.builder("hito.database.up", () -> up ? 1 : 0)
                .description("1 if the database answers, otherwise 0.")
                .register(registry);
        FunctionCounter.builder("hito.database.outages", monitor, DatabaseMonitor::outages)
                .description("Outages of the database since the start.")
                .register(registry);
        long free = diskSpace.freeMegabytes();
        Gauge.builder("hito.disk.free.megabytes", () -> free)
                .description("Free space on the disk of the data folder.")
                .register(registry);
        HikariPoolMXBean pool = source.pool().getHikariPoolMXBean();
        if (pool != null) {
            Gauge.builder("hito.pool.active", pool::getActiveConnections)
                    .description("Database connections in use.")
                    .register(registry);
            Gauge.builder("hito.pool.waiting", pool::getThreadsAwaitingConnection)
                    .description("Requests that wait for a database connection.")
                    .register(registry);
        }
        if (up) {
            long size = jdbc.sql("SELECT pg_database_size(current_database())")
                    .query(Long.class)
                    .single();
            Gauge.builder("hito.database.size.bytes", () -> size)
                    .description("Size of the database on its disk, including evidence files.")
                    .register(registry);
        }
    }
}
