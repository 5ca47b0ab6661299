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
 * Gives a request to the thread that was busy last. Tomcat takes the one that has rested longest, and as each thread prefers its own
 * connection, requests would go round all processes of PostgreSQL: each plans their queries anew, and none finds its memory in the
 * processor's caches.
 */
@Component
class WarmThreads implements Executor, TomcatProtocolHandlerCustomizer<ProtocolHandler>, AutoCloseable {

    /** This kind of pool stacks its idle threads, but has neither a limit nor a queue. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new TaskThreadFactory("http-", true, Thread.NORM_PRIORITY));

    private final Semaphore places;
    private final Queue<Runnable> waiting;

    WarmThreads(TomcatServerProperties tomcat) {
        this.places = new Semaphore(tomcat.getThreads().getMax());
        this.waiting = new LinkedBlockingQueue<>(tomcat.getThreads().getMaxQueueCapacity());
    }

    /** Whoever has asked for virtual threads keeps them. */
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
                threads.execute(this::answer);
                begun = true;
            } finally {
                if (!begun) {
                    places.release();
                }
            }
        }
    }

    private void answer() {
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
                // an interruption was meant for that request, not for the next one
                Thread.interrupted();
            }
        } finally {
            places.release();
            // one that came just now has found no place
            wake();
        }
    }

    /** The server has waited for its requests before. */
    @Override
    public void close() {
        waiting.clear();
        threads.shutdownNow();
    }
}
