package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import org.hito.platform.problem.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPeriodTest {

    private static final LocalDate TODAY = LocalDate.of(2027, 1, 2);

    @ParameterizedTest
    @CsvSource({
        ", 2026-02-01, 2027-01-02",
        "2026, 2026-01-01, 2026-12-31",
        "2027, 2027-01-01, 2027-01-02",
        "2026-H2, 2026-07-01, 2026-12-31",
        "2026-Q2, 2026-04-01, 2026-06-30",
        "2024-02, 2024-02-01, 2024-02-29"
    })
    void aKeySelectsItsDaysUpToToday(String key, LocalDate from, LocalDate to) {
        ReportPeriod period = ReportPeriod.of(key, null, null, TODAY);

        assertThat(List.of(period.from(), period.to())).containsExactly(from, to);
    }

    @Test
    void aPeriodWithoutAnEndEndsTodayAndOneWithoutAStartLastsTwelveMonths() {
        LocalDate day = LocalDate.of(2025, 12, 31);

        assertThat(ReportPeriod.of(null, day, null, TODAY)).isEqualTo(new ReportPeriod("", day, TODAY));
        assertThat(ReportPeriod.of(null, null, day, TODAY)).isEqualTo(new ReportPeriod("", day.withDayOfYear(1), day));
    }

    @ParameterizedTest
    @CsvSource({
        "2026-Q5,,, unknown",
        "2026-13,,, unknown",
        "ayer,,, unknown",
        "2027-Q2,,, range",
        "0026,,, range",
        "2026, 2026-01-01, 2026-02-01, twice",
        ", 2026-03-01, 2026-02-01, backwards"
    })
    void aBadPeriodSaysWhatIsWrong(String key, LocalDate from, LocalDate to, String problem) {
        assertThatThrownBy(() -> ReportPeriod.of(key, from, to, TODAY))
                .isInstanceOfSatisfying(
                        BadInput.class,
                        it -> assertThat(it.messageKey()).isEqualTo("problem.report-period-" + problem));
    }
}
