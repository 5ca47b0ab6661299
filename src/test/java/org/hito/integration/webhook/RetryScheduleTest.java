package org.hito.integration.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryScheduleTest {

    @ParameterizedTest
    @CsvSource({"PT0S, PT2S", "PT1M, PT17S", "PT1H, PT5M", "P6D, PT5M"})
    void thePauseGrowsUpToFiveMinutes(Duration failingFor, Duration pause) {
        Instant now = Instant.EPOCH.plus(failingFor);
        assertThat(RetrySchedule.nextAttempt(Instant.EPOCH, now)).isEqualTo(now.plus(pause));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "120 | 2027-03-04T10:02:00Z",
                "Thu, 04 Mar 2027 11:00:00 GMT | 2027-03-04T11:00:00Z",
                "99999999999999999999999 | 2027-03-05T10:00:00Z",
                "Sat, 04 Mar 2028 11:00:00 GMT | 2027-03-05T10:00:00Z",
                "Thu, 04 Mar 2027 09:00:00 GMT |",
                "0 |",
                "-5 |",
                "soon |"
            })
    void retryAfterIsSecondsOrADateAndAtMostADay(String header, @Nullable Instant expected) {
        assertThat(RetrySchedule.retryAfter(header, Instant.parse("2027-03-04T10:00:00Z")))
                .isEqualTo(expected);
    }
}
