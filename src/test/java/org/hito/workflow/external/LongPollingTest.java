package org.hito.workflow.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class LongPollingTest {

    private final LongPolling polling = new LongPolling();
    private final Iterator<List<String>> results =
            List.of(List.<String>of(), List.of("task")).iterator();

    @Test
    void returnsAResultThatArrivesDuringTheWait() {
        assertThat(polling.await(Duration.ofHours(1), results::next)).containsExactly("task");
    }

    @Test
    void doesNotDelayAShutdown() {
        polling.stop();
        assertThat(polling.await(Duration.ofHours(1), results::next)).isEmpty();
    }
}
