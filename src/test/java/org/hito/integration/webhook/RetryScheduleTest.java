package org.hito.integration.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryScheduleTest {

    @ParameterizedTest
    @CsvSource({"PT0S, PT2S", "PT1M, PT17S", "PT1H, PT5M", "P6D, PT5M"})
    void thePauseGrowsUpToFiveMinutes(Duration failingFor, Duration pause) {
        Instant now = Instant.EPOCH.plus(failingFor);
        assertThat(RetrySchedule.nextAttempt(Instant.EPOCH, now)).isEqualTo(now.plus(pause));
    }
}
