package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportingPeriodTest {

    @ParameterizedTest
    @CsvSource({
        "4, 1, 2031-03-31, 3",
        "4, 3, 2031-09-30, 1",
        "4, 4, 2031-12-31, 0",
        "3, 1, 2031-04-30, 3",
        "3, 2, 2031-08-31, 2",
        "2, 2, 2031-06-30, 3",
        "2, 3, 2031-12-31, 0",
        "1, 1, 2031-12-31, 0"
    })
    void aYearStartsWithThePeriodOfItsFirstQuarter(int perYear, int quarter, LocalDate end, int countdown) {
        ReportingPeriod first = ReportingPeriod.ofQuarter(quarter, perYear);

        assertThat(first.lastDay(2031)).isEqualTo(end);
        assertThat(first.countdown()).isEqualTo(countdown);
    }
}
