package org.hito.platform.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.platform.AsOfTime;
import org.hito.platform.download.Workbooks;
import org.hito.platform.lock.WaitLimit;
import org.hito.platform.problem.Busy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Checks the bound on renderings, with work that lasts until the test ends it. */
class RenderingTest {

    private static final byte[] FILE = {1, 2, 3};

    private final SharedRenderings<String> shared = new SharedRenderings<>();
    private final CompletableFuture<byte[]> end = new CompletableFuture<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();

    @AfterEach
    void freeThePlaces() throws InterruptedException {
        end.complete(FILE);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void twoRenderAtATimeSomeWaitAndTheRestAreRefused() throws Exception {
        List<Future<byte[]>> admitted = start(2 + Rendering.MAX_WAITING, () -> Rendering.run(this::render));

        assertThat(begun).hasValue(2);
        assertThatThrownBy(() -> Rendering.run(() -> FILE)).isInstanceOf(Busy.class);

        end.complete(FILE);
        for (Future<byte[]> file : admitted) {
            assertThat(file.get()).isEqualTo(FILE);
        }
        assertThat(Rendering.run(() -> FILE)).isEqualTo(FILE);
    }

    @Test
    void aWaitEndsAtItsLimitAndARetrySucceeds() {
        start(2, () -> Rendering.run(this::render));

        assertThatThrownBy(() -> WaitLimit.during(Duration.ZERO, () -> shared.get("dossier", () -> FILE)))
                .isInstanceOf(Busy.class);

        end.complete(FILE);
        assertThat(shared.get("dossier", () -> FILE)).isEqualTo(FILE);
    }

    @Test
    void equalContentIsRenderedOnceAndLeavesAPlaceForOtherContent() throws Exception {
        List<Future<byte[]>> readers = start(30, () -> shared.get("dossier", this::render));

        assertThat(shared.get("another copy", () -> new byte[] {4})).containsExactly(4);

        end.complete(FILE);
        for (Future<byte[]> file : readers) {
            assertThat(file.get()).isEqualTo(FILE);
        }
        assertThat(shared.get("dossier", this::render)).isEqualTo(FILE);
        assertThat(begun).hasValue(1);
    }

    @Test
    void aPackRendersItsPartsInItsOwnPlaceEvenIfSomebodyWaitsForTheSamePart() {
        start(1, () -> Rendering.run(this::render));

        byte[] part = Rendering.run(() -> {
            start(1, () -> shared.get("minutes", this::render));
            return shared.get("minutes", () -> FILE);
        });

        assertThat(part).isEqualTo(FILE);
    }

    @Test
    void workStartsAheadInASparePlaceAndFreesIt() {
        start(1, () -> Rendering.run(this::render));

        Supplier<byte[]> early = Rendering.ahead(this::render);

        await().until(() -> begun.get() == 2);
        assertThatThrownBy(() -> WaitLimit.during(Duration.ZERO, () -> Rendering.run(() -> FILE)))
                .isInstanceOf(Busy.class);
        end.complete(FILE);
        assertThat(early.get()).isEqualTo(FILE);
        assertThat(Rendering.run(() -> FILE)).isEqualTo(FILE);
    }

    @Test
    void withoutASparePlaceWorkRunsInThePlaceOfItsCaller() {
        start(1, () -> Rendering.run(this::render));

        Thread worker =
                Rendering.run(() -> Rendering.ahead(Thread::currentThread).get());

        assertThat(worker).isSameAs(Thread.currentThread());
    }

    @Test
    void aFailureAheadReachesTheCallerAndFreesItsPlace() {
        for (int i = 0; i < 3; i++) {
            Supplier<byte[]> early = Rendering.ahead(() -> {
                throw new IOException("The disk is full");
            });
            assertThatThrownBy(early::get).isInstanceOf(UncheckedIOException.class);
        }

        assertThat(Rendering.ahead(Thread::currentThread).get()).isNotSameAs(Thread.currentThread());
    }

    @Test
    void transactionsNeverWaitAndAreBoundedToo() {
        start(2, () -> Rendering.run(this::render));

        start(2, () -> inTransaction(null));

        assertThat(begun).hasValue(4);
        assertThatThrownBy(start(1, () -> inTransaction(null)).getFirst()::get).hasCauseInstanceOf(Busy.class);
    }

    @Test
    void aViewOfThePastWaitsInItsTransaction() {
        List<Future<byte[]>> views = start(3, () -> inTransaction(Instant.EPOCH));

        assertThat(begun).hasValue(2);
        assertThat(views.getLast()).isNotDone();
    }

    @Test
    void aFailureFreesItsPlaceAndIsNotKept() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> shared.get("dossier", () -> {
                        throw new IOException("The disk is full");
                    }))
                    .isInstanceOf(UncheckedIOException.class);
        }

        assertThat(shared.get("dossier", () -> FILE)).isEqualTo(FILE);
    }

    @Test
    void aSlowClientOfAWorkbookHoldsNoPlace() {
        start(3, () -> {
            Workbooks.send(
                    () -> {
                        render();
                        return new ByteArrayOutputStream();
                    },
                    workbook -> workbook.newWorksheet("Empresas"));
            return FILE;
        });

        await().until(() -> begun.get() == 3);
    }

    private byte[] render() {
        begun.incrementAndGet();
        return end.join();
    }

    private byte[] inTransaction(@Nullable Instant past) {
        TransactionSynchronizationManager.setActualTransactionActive(true);
        AsOfTime.set(past);
        return Rendering.run(this::render);
    }

    /** Starts one thread after the other, each when the one before it waits or has ended. */
    private List<Future<byte[]>> start(int count, Callable<byte[]> work) {
        return Stream.<Future<byte[]>>generate(() -> {
                    FutureTask<byte[]> task = new FutureTask<>(work);
                    Thread thread = Thread.ofPlatform().start(task);
                    threads.add(thread);
                    await().pollInterval(Duration.ofMillis(1))
                            .until(() -> thread.getState() != Thread.State.RUNNABLE
                                    && thread.getState() != Thread.State.BLOCKED);
                    return task;
                })
                .limit(count)
                .toList();
    }
}
