package org.hito.platform.lock;

import org.hito.platform.lock.Permits.Permit;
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

    private final Permits places;

    HeavyReads(@Value("${spring.datasource.hikari.maximum-pool-size:8}") int connections) {
        places = new Permits(Math.max(1, (connections - RESERVED) / 2));
    }

    /** Call it outside any transaction. */
    public void run(Runnable work) {
        try (var _ = enter()) {
            work.run();
        }
    }

    /** Waits for a place, unless the thread has one. The same thread closes it. */
    public Permit enter() {
        // Waiting with a connection would starve the reads that are admitted.
        if (isAdmitted() || TransactionSynchronizationManager.isActualTransactionActive()) {
            return () -> {};
        }
        Permit place = places.take("problem.busy-reading");
        ADMITTED.set(true);
        return () -> {
            ADMITTED.remove();
            place.close();
        };
    }

    static boolean isAdmitted() {
        return ADMITTED.get();
    }
}
