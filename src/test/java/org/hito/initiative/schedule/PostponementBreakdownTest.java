package org.hito.initiative.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.hito.platform.community.WorkingDays;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

class PostponementBreakdownTest {

    /** A Monday in a month without holidays. */
    private static final LocalDate PLANNED = LocalDate.of(2031, 2, 3);

    private final WorkingDays days = TestClock.workingDays();

    @Test
    void theExistingDelayEndsTodayAndExcludesTheForecast() {
        assertThat(PostponementBreakdown.of(
                        PLANNED, PLANNED.plusDays(3), PLANNED.plusWeeks(2), PLANNED.plusWeeks(3), days))
                .contains(new PostponementBreakdown(3, 7, 5, PLANNED.plusWeeks(2)));
    }

    @Test
    void workThatIsOnTimeHasNoExistingDelay() {
        assertThat(PostponementBreakdown.of(
                        PLANNED, PLANNED.minusWeeks(2), PLANNED.minusWeeks(1), PLANNED.plusWeeks(3), days))
                .contains(new PostponementBreakdown(0, 0, 15, PLANNED));
    }

    @Test
    void aDateBeforeTheExpectedOneAddsNothing() {
        assertThat(PostponementBreakdown.of(PLANNED, PLANNED, PLANNED.plusWeeks(2), PLANNED.plusWeeks(1), days))
                .isEmpty();
    }
}
