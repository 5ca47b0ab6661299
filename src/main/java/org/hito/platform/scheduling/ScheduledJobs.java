package org.hito.platform.scheduling;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.hito.platform.database.LongStatements;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Spring's handling of {@code @Scheduled}, with three changes. Jobs and their initial delays wait for {@link #start}. The jobs of
 * one class never overlap. A failure is logged with the name of the job, which runs again at its next time.
 */
final class ScheduledJobs extends ScheduledAnnotationBeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledJobs.class);

    private final Map<Class<?>, Lock> locks = new ConcurrentHashMap<>();

    /** Spring would start the jobs on refresh, while the demonstration and the data upgrades have yet to run. */
    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!(event instanceof ContextRefreshedEvent)) {
            super.onApplicationEvent(event);
        }
    }

    /** Does nothing if the application was stopped while it was starting. */
    void start(ConfigurableApplicationContext context) {
        try {
            if (!context.isClosed()) {
                super.onApplicationEvent(new ContextRefreshedEvent(context));
            }
        } catch (RuntimeException e) {
            if (!context.isClosed()) {
                throw e;
            }
        }
    }

    @Override
    protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
        Class<?> owner = method.getDeclaringClass();
        return new Job(
                owner.getSimpleName() + "." + method.getName(),
                super.createRunnable(target, method, qualifier),
                locks.computeIfAbsent(owner, it -> new ReentrantLock()),
                qualifier);
    }

    private record Job(
            String name, Runnable work, Lock lock, @Nullable String scheduler) implements SchedulingAwareRunnable {

        @Override
        public void run() {
            try {
                lock.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            try {
                if (Scheduling.FREQUENT.equals(scheduler)) {
                    work.run();
                } else {
                    LongStatements.during(work);
                }
            } catch (RuntimeException e) {
                if (Thread.interrupted()) {
                    LOG.info("Scheduled job {} was interrupted and runs again after the next start", name);
                } else {
                    LOG.error("Scheduled job {} failed", name, e);
                }
            } finally {
                lock.unlock();
            }
        }

        @Override
        public @Nullable String getQualifier() {
            return scheduler;
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
