package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.hito.platform.MovableClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that Hito, the engine and the database agree on the time in tests. */
@HitoTest
class TestClockTest {

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Test
    void allClocksRunOnFromTheStartDateAfterOneWasMoved() {
        clock.advance(Duration.ofDays(400));
        clock.release();

        Instant now = clock.instant();
        Instant database = jdbc.sql("SELECT past_change()").query(Instant.class).single();

        assertThat(now).isBetween(TestClock.START, TestClock.START.plus(Duration.ofHours(12)));
        assertThat(database).isAfterOrEqualTo(now).isCloseTo(now, within(5, ChronoUnit.MINUTES));
        assertThat(ClockUtil.now().toInstant()).isCloseTo(now, within(5, ChronoUnit.MINUTES));
        assertThat(clock.instant()).isAfter(now);
    }
}
