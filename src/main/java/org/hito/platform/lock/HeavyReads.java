package org.hito.platform.lock;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.hito.platform.Busy;
import org.hito.platform.WaitLimit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The queue for reads that keep a connection for long, or need a second one: views of the past, reports, exports and
 * verifications. They wait here before they take the first, so that the pool always has connections for other requests.
 */
@Component
public class HeavyReads {

    /** The connections that remain when every admitted read holds two. */
    private static final int RESERVED = 2;

    private static final ThreadLocal<Boolean> ADMITTED = ThreadLocal.withInitial(() -> false);

    /** A place among the running reads. The thread that took it closes it. */
    interface Admission {
        void close();
    }

    private final Semaphore places;

    HeavyReads(@Value("${spring.datasource.hikari.maximum-pool-size:8}") int connections) {
        places = new Semaphore(Math.max(1, (connections - RESERVED) / 2), true);
    }

    /** Call it outside any transaction. */
    public void run(Runnable work) {
        Admission admission = enter();
        try {
            work.run();
        } finally {
            admission.close();
        }
    }

    /** Waits for a place, unless the thread has one. Throws {@link Busy} once the {@link WaitLimit} is reached. */
    Admission enter() {
        // Waiting with a connection would starve the reads that are admitted.
        if (isAdmitted() || TransactionSynchronizationManager.isActualTransactionActive()) {
            return () -> {};
        }
        if (!acquire()) {
            throw new Busy("problem.busy-reading");
        }
        ADMITTED.set(true);
        return () -> {
            ADMITTED.remove();
            places.release();
        };
    }

    private boolean acquire() {
        try {
            return places.tryAcquire(WaitLimit.get().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static boolean isAdmitted() {
        return ADMITTED.get();
    }
}
