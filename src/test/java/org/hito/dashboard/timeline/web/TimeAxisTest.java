package org.hito.dashboard.timeline.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeAxisTest {

    private static final LocalDate FIRST = LocalDate.of(2027, 1, 1);

    /** From January to the end of October: 304 days. */
    private final TimeAxis axis = new TimeAxis(List.of(FIRST), LocalDate.of(2027, 9, 15));

    @Test
    void datesOutsideTheAxisAreClampedToItsEnds() {
        assertThat(axis.at(FIRST.minusDays(1))).isEqualTo("0.00%");
        assertThat(axis.at(FIRST.plusDays(1))).isEqualTo("0.33%");
        assertThat(axis.at(FIRST.plusYears(1))).isEqualTo("100.00%");
        assertThat(axis.width(FIRST, FIRST.plusDays(152))).isEqualTo("50.00%");
    }

    @Test
    void aMonthWhoseLabelWouldBeCutOffHasAnUnlabelledTick() {
        assertThat(axis.ticks())
                .hasSize(10)
                .filteredOn(it -> !it.named())
                .extracting(TimeAxis.Tick::month)
                .containsExactly(LocalDate.of(2027, 10, 1));
    }
}
