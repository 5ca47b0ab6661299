package org.hito.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.apache.coyote.http11.Http11NioProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.tomcat.autoconfigure.TomcatServerProperties;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LifoRequestExecutorTest {

    private final List<String> answered = new CopyOnWriteArrayList<>();
    private LifoRequestExecutor threads = of(4, Integer.MAX_VALUE);

    @AfterEach
    void close() {
        threads.close();
    }

    @Test
    void reusesTheMostRecentlyUsedThread() {
        List<Held> three = List.of(new Held(), new Held(), new Held());
        three.forEach(Held::end);
        Thread last = three.get(2).thread.join();

        for (int i = 0; i < 3; i++) {
            Held next = new Held();
            next.end();
            assertThat(next.thread.join()).isSameAs(last);
        }
    }

    @Test
    void queuesExcessRequestsInOrderAndRejectsThemWhenTheQueueIsFull() {
        threads = of(1, 2);
        Held first = new Held();
        threads.execute(() -> answered.add("second"));
        threads.execute(() -> answered.add("third"));

        assertThatExceptionOfType(RejectedExecutionException.class)
                .isThrownBy(() -> threads.execute(() -> answered.add("fourth")));
        assertThat(answered).isEmpty();

        first.end();
        assertThat(answered).containsExactly("second", "third");
    }

    @Test
    void failedOrInterruptedRequestDoesNotAffectTheNext() {
        threads = of(1, 9);
        Held first = new Held();
        threads.execute(() -> Thread.currentThread().interrupt());
        threads.execute(() -> answered.add("interrupted " + Thread.interrupted()));
        threads.execute(() -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {});
            throw new IllegalStateException();
        });
        threads.execute(() -> answered.add("last"));

        first.mayEnd.complete(true);

        await().untilAsserted(() -> assertThat(answered).containsExactly("interrupted false", "last"));
    }

    @Test
    void noRequestIsLostWhenSubmittedWhileAThreadGoesIdle() throws InterruptedException {
        threads = of(1, Integer.MAX_VALUE);
        List<Thread> clients = IntStream.range(0, 2)
                .mapToObj(n -> new Thread(() -> {
                    for (int i = 0; i < 5_000; i++) {
                        CompletableFuture.runAsync(() -> {}, threads).join();
                    }
                    answered.add("all");
                }))
                .toList();

        clients.forEach(Thread::start);
        for (Thread client : clients) {
            client.join();
        }

        assertThat(answered).containsExactly("all", "all");
    }

    @Test
    void keepsAnExecutorThatIsAlreadyConfigured() {
        Executor chosen = Runnable::run;
        Http11NioProtocol protocol = new Http11NioProtocol();
        protocol.setExecutor(chosen);

        threads.customize(protocol);

        assertThat(protocol.getExecutor()).isSameAs(chosen);
    }

    private static LifoRequestExecutor of(int most, int waiting) {
        TomcatServerProperties tomcat = new TomcatServerProperties();
        tomcat.getThreads().setMax(most);
        tomcat.getThreads().setMaxQueueCapacity(waiting);
        return new LifoRequestExecutor(tomcat);
    }

    /** A request that has started and blocks its thread. */
    private final class Held {

        final CompletableFuture<Thread> thread = new CompletableFuture<>();
        final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

        Held() {
            threads.execute(() -> {
                thread.complete(Thread.currentThread());
                mayEnd.join();
            });
            thread.join();
        }

        /** An idle thread waits with a timeout, unlike a blocked one. */
        void end() {
            mayEnd.complete(true);
            await().until(() -> thread.join().getState() == Thread.State.TIMED_WAITING);
        }
    }
}
