package org.hito.platform.database;

import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Starts the embedded database in a background thread, because unpacking and initdb take most of the time of a first start. */
final class StartingDatabase {

    private final FutureTask<EmbeddedDatabase> start;
    private boolean taken;

    private StartingDatabase(FutureTask<EmbeddedDatabase> start) {
        this.start = start;
    }

    static StartingDatabase begin(Path dataDirectory) {
        FutureTask<EmbeddedDatabase> start = new FutureTask<>(() -> EmbeddedDatabase.open(dataDirectory));
        new Thread(start, "embedded-database").start();
        return new StartingDatabase(start);
    }

    /** Waits for the database and returns it. The caller must close it. */
    synchronized EmbeddedDatabase take() {
        taken = true;
        try {
            return start.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the database started", e);
        }
    }

    /** Stops the database if the application failed before using it. */
    synchronized void abandon() {
        if (!taken) {
            take().close();
        }
    }
}
