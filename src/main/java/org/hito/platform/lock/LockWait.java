package org.hito.platform.lock;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.hito.platform.problem.Busy;
import org.jspecify.annotations.Nullable;

/** The waiting of one transaction between its attempts. It holds no connection, and a place in at most one queue. */
final class LockWait implements AutoCloseable {

    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_POLL_MILLIS = 250;

    /** Each attempt at a shared lock holds a connection for the whole {@code lock_timeout}, so they are further apart. */
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    private static final long PAUSE_AFTER_TIMEOUT_MILLIS = 1_000;

    private final LockQueues queues;
    private long deadline;
    private int attempts;
    private @Nullable UUID awaited;
    private @Nullable ReentrantLock place;

    LockWait(LockQueues queues) {
        this.queues = queues;
    }

    /** The initiative whose lock the next attempt takes first. */
    @Nullable
    UUID awaited() {
        return awaited;
    }

    /** Returns when another attempt is worthwhile, and throws {@link Busy} once the {@link WaitLimit} is reached. */
    void after(RuntimeException failure) {
        if (attempts++ == 0) {
            deadline = System.nanoTime() + WaitLimit.get().toNanos();
        }
        UUID wanted = InitiativeInUse.causes(failure)
                .flatMap(it -> it instanceof InitiativeInUse inUse ? Stream.of(inUse.initiative()) : Stream.empty())
                .findFirst()
                .orElse(null);
        if (!Objects.equals(wanted, awaited)) {
            // Keeping that place would make the writers of one initiative wait for another.
            close();
        }
        try {
            if (wanted == null) {
                pause(PAUSE_AFTER_TIMEOUT_MILLIS, LONGEST_PAUSE_MILLIS);
            } else if (attempts > 1) {
                pause(FIRST_PAUSE_MILLIS, LONGEST_POLL_MILLIS);
            }
            if (wanted != null && place == null) {
                enter(wanted);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw busy();
        }
    }

    private void enter(UUID initiative) throws InterruptedException {
        ReentrantLock queue = queues.of(initiative);
        if (!queue.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw busy();
        }
        place = queue;
        awaited = initiative;
    }

    /** The length is random, so that two transactions do not keep taking each other's locks. */
    private void pause(long firstMillis, long longestMillis) throws InterruptedException {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (left <= 0) {
            throw busy();
        }
        long most = Math.min(longestMillis, firstMillis * attempts * attempts);
        Thread.sleep(Math.min(left, ThreadLocalRandom.current().nextLong(most / 2, most + 1)));
    }

    private static Busy busy() {
        return new Busy("problem.busy-writing");
    }

    @Override
    public void close() {
        if (place != null) {
            place.unlock();
        }
        place = null;
        awaited = null;
    }
}
