package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FullCheckScheduleTest {

    @Test
    void fullChecksStartAtStaggeredTimes() {
        FullCheckSchedule looks = new FullCheckSchedule(Duration.ofHours(12));

        assertThat(looks.first(0)).hasHours(12);
        assertThat(looks.first(2)).hasMinutes(12 * 60 + 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT-1S", "PT12H1S"})
    void delayOutsideZeroToTwelveHoursIsRejected(Duration after) {
        assertThatThrownBy(() -> new FullCheckSchedule(after))
                .hasMessageContaining("hito.checks.after is a time from 0m to 12h");
    }
}
