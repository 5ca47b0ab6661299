package org.hito.testing;

import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Lets the jobs that run right after startup finish, so that they do not race with the first test of a context. */
class AwaitStartupJobs {

    private final ThreadPoolTaskScheduler scheduler;

    AwaitStartupJobs(ThreadPoolTaskScheduler taskScheduler) {
        this.scheduler = taskScheduler;
    }

    /** All threads of the pool can meet only once the jobs that were queued earlier have ended. */
    @EventListener
    void on(AvailabilityChangeEvent<ReadinessState> event) throws InterruptedException {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            var pool = scheduler.getScheduledThreadPoolExecutor();
            CyclicBarrier idle = new CyclicBarrier(pool.getCorePoolSize());
            Callable<Integer> meet = idle::await;
            pool.invokeAll(Collections.nCopies(idle.getParties(), meet), 1, TimeUnit.MINUTES);
        }
    }
}
