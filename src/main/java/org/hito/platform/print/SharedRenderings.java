package org.hito.platform.print;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Renders equal content once, within the bound of {@link Rendering}. Whoever asks meanwhile waits for that result.
 *
 * @param <K> the whole content or its hash. Never an address, because readers of one address get different copies
 */
public final class SharedRenderings<K> {

    /** The JVM evicts these when memory is low. */
    private final Map<K, byte[]> finished = new ConcurrentReferenceHashMap<>();

    private final Map<K, CompletableFuture<byte[]>> running = new ConcurrentHashMap<>();

    public byte[] get(K content, Rendering.Work<byte[]> work) {
        // A thread with a place or a transaction must not wait for another, which may itself be waiting for a place.
        if (!Rendering.mayWait()) {
            return render(content, work).clone();
        }
        CompletableFuture<byte[]> own = new CompletableFuture<>();
        CompletableFuture<byte[]> first = running.putIfAbsent(content, own);
        try {
            return Rendering.await(
                            first == null ? own.completeAsync(() -> render(content, work), Runnable::run) : first)
                    .clone();
        } finally {
            running.remove(content, own);
        }
    }

    private byte[] render(K content, Rendering.Work<byte[]> work) {
        byte[] file = finished.get(content);
        if (file == null) {
            file = Rendering.run(work);
            finished.put(content, file);
        }
        return file;
    }
}
