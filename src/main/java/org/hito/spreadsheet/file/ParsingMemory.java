package org.hito.spreadsheet.file;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.hito.platform.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory used by spreadsheets that are parsed at the same time. File size predicts that poorly, so an HTTP
 * request waits for a permit once its parsed data grow. Four requests at a time may hold more than 2 MB, and only one
 * of them more than 8 MB.
 */
public final class ParsingMemory {

    private static final long MEDIUM = 2L << 20;
    private static final long LARGE = 8L << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Semaphore medium = new Semaphore(4, true);
    private final Semaphore large = new Semaphore(1, true);
    private final ThreadLocal<@Nullable Lease> current = new ThreadLocal<>();

    ParsingMemory() {}

    /** Leases of one thread are nested. The memory counts as used until the outermost is closed. */
    public Lease lease() {
        Lease lease = Objects.requireNonNullElseGet(current.get(), Lease::new);
        current.set(lease);
        lease.depth++;
        return lease;
    }

    /** The memory of one request. */
    public final class Lease implements AutoCloseable {

        private final List<Semaphore> held = new ArrayList<>();
        private int depth;

        private Lease() {}

        /** Waits until the request may hold this many bytes. */
        public void reserve(long bytes) {
            if (bytes > MEDIUM && held.isEmpty()) {
                take(medium);
            }
            if (bytes > LARGE && held.size() == 1) {
                take(large);
            }
        }

        /** The wait is limited, because the caller may hold a lock that the other request needs. */
        private void take(Semaphore turn) {
            try {
                if (turn.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                    held.add(turn);
                    return;
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            throw StateConflict.harmless("problem.sheet-busy");
        }

        @Override
        public void close() {
            if (--depth == 0) {
                held.forEach(Semaphore::release);
                current.remove();
            }
        }
    }
}
