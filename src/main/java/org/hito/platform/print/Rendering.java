package org.hito.platform.print;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.hito.platform.AsOfTime;
import org.hito.platform.lock.Permits;
import org.hito.platform.lock.Permits.Permit;
import org.hito.platform.problem.Busy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Bounds how many PDFs, Word files, workbooks and pictures are rendered at once, because each can take a tenth of the heap.
 * The bound is static, since the heap belongs to the JVM.
 */
public final class Rendering {

    private static final String BUSY = "problem.busy-rendering";
    private static final int AT_A_TIME = 2;

    /** Each one that waits holds a thread of the server, and its content in memory. */
    static final int MAX_WAITING = 20;

    private static final Permits PLACES = new Permits(AT_A_TIME);
    private static final Permits QUEUE = new Permits(MAX_WAITING);

    /** For transactions that find the places taken. They cannot wait, because they hold locks and a connection. */
    private static final Permits RESERVE = new Permits(AT_A_TIME);

    private static final ScopedValue<Boolean> ADMITTED = ScopedValue.newInstance();

    /** Renders into memory or a file. Writing to a client would let a slow one keep the place. */
    public interface Work<T> {
        T render() throws IOException;
    }

    /** Starts a download. Until then, a failure can still be answered with an error page. */
    public interface Download {
        OutputStream start() throws IOException;
    }

    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private Rendering() {}

    /** For a file of any size. It goes through a temporary file, and the download starts when that is complete. */
    public static void send(Download download, Content content) throws IOException {
        Path file = Files.createTempFile("hito-download", null);
        try (OutputStream out = Files.newOutputStream(file)) {
            run(() -> {
                content.writeTo(out);
                return file;
            });
            Files.copy(file, download.start());
        } finally {
            Files.delete(file);
        }
    }

    /** Runs the work in one place, which the renderings inside it share. Throws {@link Busy} if it gets none. */
    public static <T> T run(Work<T> work) {
        try {
            if (ADMITTED.isBound()) {
                return work.render();
            }
            try (var _ = takePlace()) {
                return ScopedValue.where(ADMITTED, true).call(work::render);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts the work on another thread if a place is free. Otherwise it runs when its result is asked for. The work must not
     * need the current user. Inside a transaction it never starts early, because another thread would not see the same data.
     */
    public static <T> Supplier<T> ahead(Work<T> work) {
        Optional<Permit> spare =
                TransactionSynchronizationManager.isActualTransactionActive() ? Optional.empty() : PLACES.tryTake();
        if (spare.isEmpty()) {
            return () -> run(work);
        }
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                () -> {
                    try (var _ = spare.get()) {
                        return ScopedValue.where(ADMITTED, true).call(() -> run(work));
                    }
                },
                Thread.ofPlatform().name("rendering").daemon()::start);
        return () -> await(result);
    }

    /** Throws the failure of the work as it is. */
    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /** A view of the past may wait in its transaction: it holds no lock, and {@code HeavyReads} allows for its connection. */
    static boolean mayWait() {
        return !ADMITTED.isBound()
                && (!TransactionSynchronizationManager.isActualTransactionActive() || AsOfTime.read() != null);
    }

    private static Permit takePlace() {
        if (!mayWait()) {
            return PLACES.tryTake().or(RESERVE::tryTake).orElseThrow(() -> new Busy(BUSY));
        }
        try (var _ = QUEUE.tryTake().orElseThrow(() -> new Busy(BUSY))) {
            return PLACES.take(BUSY);
        }
    }
}
