package org.hito.platform.database;

import jakarta.annotation.PreDestroy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.hito.platform.scheduling.Scheduling;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Detects outages of the database, and logs one line when an outage begins and one when it ends. */
@Component
public class DatabaseMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseMonitor.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final FailFastDataSource source;
    private final DatabaseProbe probe;
    private final AtomicLong outages = new AtomicLong();
    private volatile boolean closed;

    DatabaseMonitor(DataSource source) throws SQLException {
        this.source = FailFastDataSource.unwrap(source);
        this.probe = new DatabaseProbe(this.source.pool());
    }

    /** Whether the database answers now. Returns at once during a known outage, and within seconds if the server is silent. */
    public boolean check() {
        if (!isDown()) {
            watch();
        }
        return !isDown();
    }

    /** Whether an outage is known. Does not contact the database. */
    public boolean isDown() {
        return source.isDown();
    }

    @EventListener(ApplicationReadyEvent.class)
    @Order(Ordered.LOWEST_PRECEDENCE)
    void started() {
        source.markStarted();
    }

    long outages() {
        return outages.get();
    }

    @Scheduled(fixedDelayString = "1s", scheduler = Scheduling.FREQUENT)
    synchronized void watch() {
        if (!closed && !isDown()) {
            probe.failure().ifPresent(this::beginOutage);
        }
    }

    private void beginOutage(String reason) {
        source.markDown();
        outages.incrementAndGet();
        LOG.error("The database is unreachable. Requests get 503 until it is back. {}", reason);
        // The schedulers' threads may all be waiting for a connection.
        Thread recovery = new Thread(this::awaitRecovery, "database-recovery");
        recovery.setDaemon(true);
        recovery.start();
    }

    /** Uses its own probe and holds no lock, so that nobody waits for its attempts. */
    private void awaitRecovery() {
        long start = System.nanoTime();
        try (DatabaseProbe retry = new DatabaseProbe(source.pool())) {
            while (!closed) {
                LockSupport.parkNanos(RETRY.toNanos());
                if (retry.failure().isEmpty()) {
                    LOG.info(
                            "The database is back after {} s",
                            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
                    source.markUp();
                    return;
                }
            }
        }
    }

    @PreDestroy
    synchronized void close() {
        closed = true;
        probe.close();
    }
}
