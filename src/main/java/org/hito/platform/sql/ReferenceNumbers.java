package org.hito.platform.sql;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Numbers records, as in "PR-2027-014". A dry run gets provisional references, because a rollback does not reset a sequence. */
public final class ReferenceNumbers {

    /** Keeps concurrent dry runs from waiting for each other at a unique index. */
    private static final AtomicLong PROVISIONAL = new AtomicLong();

    private ReferenceNumbers() {}

    public static String next(String prefix, Instant now, LongSupplier sequence) {
        int year = now.atZone(ZoneOffset.UTC).getYear();
        return DryRuns.isActive()
                ? "%s-%d-P%06d".formatted(prefix, year, PROVISIONAL.incrementAndGet())
                : "%s-%d-%03d".formatted(prefix, year, sequence.getAsLong());
    }
}
