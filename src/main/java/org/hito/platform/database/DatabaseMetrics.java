package org.hito.platform.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Metrics of the connection pool and the disk. */
@Component
class DatabaseMetrics implements MeterBinder {

    private final DataSource source;
    private final DiskRoom room;

    DatabaseMetrics(DataSource source, DiskRoom room) {
        this.source = source;
        this.room = room;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        long free = room.freeMegabytes();
        Gauge.builder("hito.disk.free.megabytes", () -> free)
                .description("Free space on the disk of the data folder.")
                .register(registry);
        HikariPoolMXBean pool = pool();
        if (pool != null) {
            Gauge.builder("hito.pool.active", pool::getActiveConnections)
                    .description("Database connections in use.")
                    .register(registry);
            Gauge.builder("hito.pool.waiting", pool::getThreadsAwaitingConnection)
                    .description("Requests that wait for a database connection.")
                    .register(registry);
        }
    }

    private @Nullable HikariPoolMXBean pool() {
        try {
            return source.isWrapperFor(HikariDataSource.class)
                    ? source.unwrap(HikariDataSource.class).getHikariPoolMXBean()
                    : null;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
