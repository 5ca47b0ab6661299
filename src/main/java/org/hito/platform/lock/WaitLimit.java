package org.hito.platform.lock;

import java.time.Duration;
import org.hito.platform.problem.Busy;

/** How long the current thread waits for its turn before it gives up with {@link Busy}. */
public final class WaitLimit {

    private static final Duration USUAL = Duration.ofMinutes(2);
    private static final ThreadLocal<Duration> LIMIT = ThreadLocal.withInitial(() -> USUAL);

    private WaitLimit() {}

    /** For work that can come back later, such as a job. */
    public static void during(Duration limit, Runnable work) {
        Duration before = LIMIT.get();
        LIMIT.set(limit);
        try {
            work.run();
        } finally {
            LIMIT.set(before);
        }
    }

    public static Duration get() {
        return LIMIT.get();
    }
}
