package org.hito.platform.scheduling;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * A scheduler that interrupts its jobs at shutdown, after the web server has stopped and before the audit log's final
 * checkpoint is signed.
 */
final class JobPool extends ThreadPoolTaskScheduler {

    private static final long serialVersionUID = 1;

    private final Duration grace;

    /** @param grace how long running jobs may continue before they are interrupted */
    JobPool(String threadPrefix, int threads, Duration grace) {
        this.grace = grace;
        setThreadNamePrefix(threadPrefix);
        setPoolSize(threads);
        setDaemon(true);
    }

    @Override
    public void stop(Runnable stopped) {
        ExecutorService executor = getScheduledExecutor();
        executor.shutdown();
        try {
            executor.awaitTermination(grace.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        executor.shutdownNow();
        stopped.run();
    }

    /** Spring pauses the cached contexts of tests, and this pool cannot start again once it has stopped. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
