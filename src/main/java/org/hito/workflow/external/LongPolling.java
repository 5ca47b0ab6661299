package org.hito.workflow.external;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hito.platform.lock.Permits;
import org.hito.platform.lock.Permits.Permit;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Repeats a query until it finds something. It holds no connection in between, and sees the work of other instances too. */
@Component
class LongPolling {

    private static final long INTERVAL = Duration.ofMillis(500).toNanos();

    private final Permits slots = new Permits(WorkerLimits.MAX_LONG_POLLS);
    private final CountDownLatch shutdown = new CountDownLatch(1);

    /** Does not wait if too many requests do, or if a surrounding transaction holds a connection. */
    <T> List<T> await(Duration maxWait, Supplier<List<T>> query) {
        long end = System.nanoTime() + maxWait.toNanos();
        List<T> found = query.get();
        Permit slot = TransactionSynchronizationManager.isActualTransactionActive()
                ? null
                : slots.tryTake().orElse(null);
        if (slot == null) {
            return found;
        }
        try (slot) {
            while (found.isEmpty() && pause(end - System.nanoTime())) {
                found = query.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return found;
    }

    /** A graceful shutdown would otherwise wait for every worker. */
    @EventListener(ContextClosedEvent.class)
    void stop() {
        shutdown.countDown();
    }

    private boolean pause(long remaining) throws InterruptedException {
        return remaining > 0 && !shutdown.await(Math.min(remaining, INTERVAL), TimeUnit.NANOSECONDS);
    }
}
