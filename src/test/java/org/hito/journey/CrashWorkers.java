package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/**
 * Runs the workers of a crash test until the application is killed. Each waits for the others, so that the kill hits all of
 * them at work. Their requests may be cut off, but nothing else may fail.
 */
class CrashWorkers {

    private final List<Thread> threads = new ArrayList<>();
    private final List<Throwable> surprises = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch all = new CountDownLatch(1);
    private volatile boolean killed;

    boolean killed() {
        return killed;
    }

    void work(Runnable work) {
        Thread thread = new Thread(() -> unlessCut(work));
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void unlessCut(Runnable work) {
        try {
            work.run();
        } catch (UncheckedIOException cut) {
            if (!killed) {
                surprises.add(cut);
            }
        } catch (RuntimeException | AssertionError surprise) {
            surprises.add(surprise);
        }
    }

    void waitForOthers() {
        try {
            all.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void proceed() {
        all.countDown();
    }

    void await(BooleanSupplier moment) {
        KillableApplication.awaitMoment(() -> moment.getAsBoolean() || !surprises.isEmpty());
        assertThat(surprises).isEmpty();
    }

    void kill(KillableApplication application) throws InterruptedException {
        killed = true;
        application.kill();
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(surprises).isEmpty();
    }
}
