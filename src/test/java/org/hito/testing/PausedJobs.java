package org.hito.testing;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.hito.platform.scheduling.Scheduling;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Lets the jobs that are due at startup finish, and then cancels all {@code @Scheduled} jobs. They follow the real time, so they
 * would run in the middle of whichever test is next. {@code hito.test.jobs=true} keeps them running.
 */
@TestComponent
public class PausedJobs {

    private static final Duration RESUMED_DELAY = Duration.ofMillis(100);

    private final ScheduledTaskHolder scheduledTaskHolder;
    private final ThreadPoolTaskScheduler frequent;
    private final List<ThreadPoolTaskScheduler> schedulers;
    private final boolean keepRunning;

    PausedJobs(
            ScheduledTaskHolder scheduledTaskHolder,
            @Qualifier(Scheduling.FREQUENT) ThreadPoolTaskScheduler frequent,
            List<ThreadPoolTaskScheduler> schedulers,
            @Value("${hito.test.jobs:false}") boolean keepRunning) {
        this.scheduledTaskHolder = scheduledTaskHolder;
        this.frequent = frequent;
        this.schedulers = schedulers;
        this.keepRunning = keepRunning;
    }

    /** Runs one job, such as {@code BulkMigrationWorker.drain}, at short intervals until the caller cancels the result. */
    public Future<?> resume(String name) {
        return frequent.scheduleWithFixedDelay(job(name), RESUMED_DELAY);
    }

    /** Runs one job once, in this thread. */
    public void run(String name) {
        job(name).run();
    }

    private Runnable job(String name) {
        return scheduledTaskHolder.getScheduledTasks().stream()
                .map(it -> it.getTask().getRunnable())
                .filter(it -> it.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No scheduled job is named " + name));
    }

    @EventListener
    void on(AvailabilityChangeEvent<ReadinessState> event) throws InterruptedException {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            awaitIdle();
            if (!keepRunning) {
                scheduledTaskHolder.getScheduledTasks().forEach(it -> it.cancel(false));
                awaitIdle();
            }
        }
    }

    /** All threads of a pool can meet only once the jobs that were queued earlier have ended. */
    void awaitIdle() throws InterruptedException {
        for (ThreadPoolTaskScheduler scheduler : schedulers) {
            var pool = scheduler.getScheduledThreadPoolExecutor();
            CyclicBarrier idle = new CyclicBarrier(pool.getCorePoolSize());
            Callable<Integer> meet = idle::await;
            pool.invokeAll(Collections.nCopies(idle.getParties(), meet), 1, TimeUnit.MINUTES);
        }
    }
}
