package org.hito.platform.lock;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.hito.platform.problem.Busy;

/** Bounds simultaneous work. Threads get their permits in order of arrival. */
public final class Permits {

    /** Close it once. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    private final Semaphore free;

    public Permits(int count) {
        this.free = new Semaphore(count, true);
    }

    /** Empty if none is free now. */
    public Optional<Permit> tryTake() {
        return free.tryAcquire() ? Optional.of(free::release) : Optional.empty();
    }

    public Permit take(String busyMessage) {
        return take(1, busyMessage);
    }

    /** Throws {@link Busy} with this message key once the {@link WaitLimit} is reached. */
    public Permit take(int count, String busyMessage) {
        try {
            if (free.tryAcquire(count, WaitLimit.get().toNanos(), TimeUnit.NANOSECONDS)) {
                return () -> free.release(count);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw new Busy(busyMessage);
    }
}
