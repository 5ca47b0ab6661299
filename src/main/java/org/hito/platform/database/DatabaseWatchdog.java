package org.hito.platform.database;

import java.io.IOException;
import org.hito.platform.scheduling.Scheduling;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Monitors disk space and restarts the embedded database. PostgreSQL stops for good when it can neither write nor recover,
 * and nothing else would restart it.
 */
@Component
class DatabaseWatchdog {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseWatchdog.class);

    /** Space for a few write-ahead log files. With less, the server would stop again immediately. */
    private static final long TO_GO_ON_MEGABYTES = 64;

    private final DiskSpace diskSpace;
    private final @Nullable EmbeddedDatabase database;
    private boolean reported;

    @Autowired
    DatabaseWatchdog(DiskSpace diskSpace, ObjectProvider<EmbeddedDatabase> database) {
        this(diskSpace, database.getIfAvailable());
    }

    DatabaseWatchdog(DiskSpace diskSpace, @Nullable EmbeddedDatabase database) {
        this.diskSpace = diskSpace;
        this.database = database;
    }

    @Scheduled(fixedDelayString = "10s", scheduler = Scheduling.FREQUENT)
    void checkSafely() {
        try {
            check();
        } catch (IOException | RuntimeException e) {
            LOG.error("Restarting the embedded database failed: {}", e.getMessage());
        }
    }

    void check() throws IOException {
        diskSpace.check();
        if (database == null || database.listens()) {
            reported = false;
            return;
        }
        boolean full = diskSpace.freeMegabytes() < TO_GO_ON_MEGABYTES;
        if (!reported) {
            reported = true;
            LOG.error(
                    full
                            ? "The disk is full and the database has stopped. No committed data is lost. Free some disk space, and Hito resumes automatically."
                            : "The embedded database has stopped. Hito is restarting it.");
        }
        if (!full && database.restart()) {
            LOG.info("The embedded database has started again");
        }
    }
}
