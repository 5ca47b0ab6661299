package org.hito.spreadsheet.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.hito.platform.lock.Permits;
import org.hito.platform.lock.Permits.Permit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory used by spreadsheets that are parsed at the same time. File size predicts that poorly, so an HTTP
 * request waits for a permit once its parsed data grow. Four requests at a time may hold more than 2 MB, and only one
 * of them more than 8 MB.
 */
public final class ParsingMemory {

    private static final long MEDIUM = 2L << 20;
    private static final long LARGE = 8L << 20;
    private static final String BUSY = "problem.sheet-busy";

    private final Permits medium = new Permits(4);
    private final Permits large = new Permits(1);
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

        private final List<Permit> held = new ArrayList<>();
        private int depth;

        private Lease() {}

        /** Waits until the request may hold this many bytes. */
        public void reserve(long bytes) {
            if (bytes > MEDIUM && held.isEmpty()) {
                held.add(medium.take(BUSY));
            }
            if (bytes > LARGE && held.size() == 1) {
                held.add(large.take(BUSY));
            }
        }

        @Override
        public void close() {
            if (--depth == 0) {
                held.forEach(Permit::close);
                current.remove();
            }
        }
    }
}
