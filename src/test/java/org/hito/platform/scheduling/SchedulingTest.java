package org.hito.platform.scheduling;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

class SchedulingTest {

    private static final int TIMEOUT = 60;

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    static class LongJob {
        final CompletableFuture<String> thread = new CompletableFuture<>();
        final CountDownLatch interrupted = new CountDownLatch(1);

        @OnTheHour
        void run() {
            thread.complete(Thread.currentThread().getName());
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        }
    }

    static class FailsOnce {
        final AtomicInteger runs = new AtomicInteger();
        final CompletableFuture<String> thread = new CompletableFuture<>();

        @Scheduled(fixedDelay = 1, scheduler = Scheduling.FREQUENT)
        void run() {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("first run");
            }
            thread.complete(Thread.currentThread().getName());
        }
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void nothingIsScheduledBeforeTheApplicationIsReady() {
        refresh(LongJob.class);
        var pool =
                context.getBean("taskScheduler", ThreadPoolTaskScheduler.class).getScheduledThreadPoolExecutor();
        assertThat(pool.getLargestPoolSize()).isZero();

        ready();

        assertThat(pool.getLargestPoolSize()).isPositive();
    }

    @Test
    void shutdownInterruptsALongJob() throws Exception {
        LongJob job = refresh(LongJob.class);
        ready();
        assertThat(job.thread.get(TIMEOUT, SECONDS)).startsWith("hourly-");

        context.close();

        assertThat(job.interrupted.await(TIMEOUT, SECONDS)).isTrue();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aFrequentJobHasItsOwnPoolAndRunsAgainAfterAFailure(CapturedOutput log) throws Exception {
        FailsOnce job = refresh(FailsOnce.class);

        ready();

        assertThat(job.thread.get(TIMEOUT, SECONDS)).startsWith("frequent-");
        assertThat(log).contains("Scheduled job FailsOnce.run failed", "first run");
    }

    @Test
    void anApplicationThatWasStoppedWhileStartingRunsNoJob() {
        LongJob job = refresh(LongJob.class);
        ScheduledJobs jobs = context.getBean(ScheduledJobs.class);
        context.close();

        jobs.start(context);

        assertThat(job.thread).isNotDone();
    }

    private <T> T refresh(Class<T> job) {
        context.register(Scheduling.class, StartJobs.class, job);
        context.refresh();
        return context.getBean(job);
    }

    private void ready() {
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }
}
