package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.FilterChain;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadConcurrencyFilterTest {

    private final List<String> answered = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> firstMayEnd = new CompletableFuture<>();

    @AfterEach
    void letTheFirstEnd() {
        firstMayEnd.complete(true);
    }

    @Test
    void pageReadsQueueInOrderWhileWritesAssetsAndHealthChecksPass() throws Exception {
        ReadConcurrencyFilter filter = new ReadConcurrencyFilter(1, Duration.ofDays(1));
        takeTheTurn(filter);
        for (String path : List.of("/second", "/third")) {
            Thread reader = beside(filter, path, noted());
            await().until(() -> reader.getState() == Thread.State.TIMED_WAITING);
        }

        ask(filter, "POST", "/tasks/1", noted());
        ask(filter, "GET", "/assets/app.css", noted());
        ask(filter, "GET", "/actuator/health", noted());
        assertThat(answered).containsExactly("/tasks/1", "/assets/app.css", "/actuator/health");

        firstMayEnd.complete(true);
        await().untilAsserted(() -> assertThat(answered).endsWith("/second", "/third"));
    }

    @Test
    void waitingRequestProceedsAfterTheTimeout() throws Exception {
        ReadConcurrencyFilter filter = new ReadConcurrencyFilter(1, Duration.ofMillis(1));
        takeTheTurn(filter);

        ask(filter, "GET", "/second", noted());

        assertThat(answered).containsExactly("/second");
    }

    @Test
    void failedRequestReleasesItsPermit() throws Exception {
        ReadConcurrencyFilter filter = new ReadConcurrencyFilter(1, Duration.ofDays(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> ask(filter, "GET", "/first", (request, response) -> {
                    throw new IllegalStateException();
                }));

        ask(filter, "GET", "/second", noted());

        assertThat(answered).containsExactly("/second");
    }

    private void takeTheTurn(ReadConcurrencyFilter filter) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        beside(filter, "/first", (request, response) -> {
            begun.complete(true);
            firstMayEnd.join();
        });
        begun.join();
    }

    private FilterChain noted() {
        return (request, response) -> answered.add(((MockHttpServletRequest) request).getRequestURI());
    }

    private static Thread beside(ReadConcurrencyFilter filter, String path, FilterChain page) {
        Thread reader = new Thread(new FutureTask<>(() -> {
            ask(filter, "GET", path, page);
            return path;
        }));
        reader.start();
        return reader;
    }

    private static void ask(ReadConcurrencyFilter filter, String method, String path, FilterChain page)
            throws Exception {
        filter.doFilter(new MockHttpServletRequest(method, path), new MockHttpServletResponse(), page);
    }
}
