package org.hito.platform.web;

import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.apache.coyote.ProtocolHandler;
import org.apache.tomcat.util.threads.TaskThreadFactory;
import org.springframework.boot.tomcat.TomcatProtocolHandlerCustomizer;
import org.springframework.boot.tomcat.autoconfigure.TomcatServerProperties;
import org.springframework.stereotype.Component;

/**
 * A Tomcat executor that gives each request to the most recently used thread. Tomcat's own takes the longest idle one. As
 * each thread prefers its own connection, requests would then rotate through all PostgreSQL processes, each planning the
 * queries again with cold CPU caches.
 */
@Component
class LifoRequestExecutor implements Executor, TomcatProtocolHandlerCustomizer<ProtocolHandler>, AutoCloseable {

    /** This pool reuses idle threads in LIFO order, but has neither a limit nor a queue. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new TaskThreadFactory("http-", true, Thread.NORM_PRIORITY));

    private final Semaphore places;
    private final Queue<Runnable> waiting;

    LifoRequestExecutor(TomcatServerProperties tomcat) {
        this.places = new Semaphore(tomcat.getThreads().getMax());
        this.waiting = new LinkedBlockingQueue<>(tomcat.getThreads().getMaxQueueCapacity());
    }

    /** Keeps an executor that is already configured, such as one for virtual threads. */
    @Override
    public void customize(ProtocolHandler protocol) {
        if (protocol.getExecutor() == null) {
            protocol.setExecutor(this);
        }
    }

    @Override
    public void execute(Runnable request) {
        if (!waiting.offer(request)) {
            throw new RejectedExecutionException("More requests wait than server.tomcat.threads.max-queue-capacity");
        }
        wake();
    }

    private void wake() {
        if (!waiting.isEmpty() && places.tryAcquire()) {
            boolean begun = false;
            try {
                threads.execute(this::runQueued);
                begun = true;
            } finally {
                if (!begun) {
                    places.release();
                }
            }
        }
    }

    private void runQueued() {
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
                // an interrupt was meant for that request, not for the next one
                Thread.interrupted();
            }
        } finally {
            places.release();
            // a request that has just arrived may have found no free slot
            wake();
        }
    }

    /** The server has already waited for its running requests. */
    @Override
    public void close() {
        waiting.clear();
        threads.shutdownNow();
    }
}
