package org.hito.results.indicator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrequencyTest {

    @ParameterizedTest
    @CsvSource({
        "QUARTERLY, 2027-09-30, 2027-12-31",
        "QUARTERLY, 2027-03-31, 2027-06-30",
        "MONTHLY, 2027-02-28, 2027-03-31",
        "QUARTERLY, 2027-05-15, 2027-08-15"
    })
    void theEndOfAMonthIsFollowedByTheEndOfAMonth(Frequency frequency, LocalDate measured, LocalDate due) {
        assertThat(frequency.after(measured)).isEqualTo(due);
    }

    @ParameterizedTest
    @CsvSource({
        "YEARLY, 2026-12-31, 2027-01-03, 2026-12-31",
        "QUARTERLY, 2026-06-30, 2027-01-03, 2026-12-31",
        "QUARTERLY, 2026-12-31, 2027-03-30, 2026-12-31"
    })
    void aLateMeasurementIsForTheLastPeriodThatHasEnded(
            Frequency frequency, LocalDate due, LocalDate today, LocalDate proposed) {
        assertThat(frequency.lastEnd(due, today)).isEqualTo(proposed);
    }
}
