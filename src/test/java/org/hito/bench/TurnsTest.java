package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TurnsTest {

    /** Uncorrected, the medians are 200 and 90, because one side was disturbed in the turn of medium speed. */
    @Test
    void varyingMachineSpeedDoesNotChangeTheRatio() throws Exception {
        double[][] turns = {{100, 90}, {200, 80}, {300, 270}};
        AtomicInteger calls = new AtomicInteger();

        double[] found = Turns.atOnePace(
                turns.length,
                Duration.ofDays(1),
                List.of(() -> turns[calls.getAndIncrement() / 2][0], () -> turns[calls.getAndIncrement() / 2][1]));

        assertThat(found[1] / found[0]).isCloseTo(0.9, within(1e-9));
        assertThat(found[0] + found[1]).isCloseTo(280, within(1e-9));
    }
}
