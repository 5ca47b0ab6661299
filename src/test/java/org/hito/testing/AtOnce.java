package org.hito.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs pieces of work at the same moment, each in its own thread. */
public final class AtOnce {

    private AtOnce() {}

    /** Returns their results in the given order, and throws the failure of the first that has one. */
    public static <T> List<T> run(List<Callable<T>> work) {
        CyclicBarrier start = new CyclicBarrier(work.size());
        ExecutorService threads = Executors.newFixedThreadPool(work.size());
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(work.stream()
                    .<Callable<T>>map(it -> () -> {
                        start.await();
                        return it.call();
                    })
                    .toList())) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException failure) {
            throw new AssertionError(failure.getCause().getMessage(), failure.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        } finally {
            threads.shutdown();
        }
    }

    public static <T> List<T> run(Callable<T> one, Callable<T> other) {
        return run(List.of(one, other));
    }
}
