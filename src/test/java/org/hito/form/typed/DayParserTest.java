package org.hito.form.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DayParserTest {

    @ParameterizedTest
    @CsvSource({
        "2025-12-31, 2025-12-31",
        "2025-12-31T00:00, 2025-12-31",
        "31/12/2025, 2025-12-31",
        "31.12.25, 2025-12-31",
        "3-feb-2025, 2025-02-03",
        "31 de Diciembre de 2025, 2025-12-31",
        "45657, 2024-12-31",
        "2024, 2024-12-31",
        "02/2024, 2024-02-29",
        "2024-02, 2024-02-29",
        "septiembre de 2025, 2025-09-30",
        "Aug 2025, 2025-08-31",
        "2025-T2, 2025-06-30",
        "Q4 2025, 2025-12-31",
        "'Noviembre 15, 2025', 2025-11-15",
        "Nov 15/2025, 2025-11-15",
        "'Domingo, 2 de marzo de 2025', 2025-03-02",
        "3er trimestre 2025, 2025-09-30",
        "IV trimestre de 2025, 2025-12-31",
        "2025-III, 2025-09-30",
        "Primer semestre 2025, 2025-06-30",
        "2025 S2, 2025-12-31"
    })
    void aDayIsReadHoweverItIsWritten(String typed, LocalDate day) {
        assertThat(DayParser.read(typed, DateOrder.DMY, PeriodKind.MONTH).map(DateRange::last))
                .contains(day);
    }

    @ParameterizedTest
    @CsvSource({
        "2025, 2025-01-01",
        "marzo de 2025, 2025-03-01",
        "03/2025, 2025-03-01",
        "2025-T2, 2025-04-01",
        "Segundo semestre 2025, 2025-07-01",
        "15/03/2025, 2025-03-15"
    })
    void aPeriodUsedAsAStartDateGivesItsFirstDay(String typed, LocalDate day) {
        assertThat(DayParser.read(typed, DateOrder.DMY, PeriodKind.MONTH).map(DateRange::first))
                .contains(day);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "31/02/2025",
                "12/31/2025",
                "13/2025",
                "pronto",
                "1234",
                "12",
                "3 de 2025",
                "3er semestre 2025"
            })
    void textThatIsNotADateIsRejected(String typed) {
        assertThat(DayParser.read(typed, DateOrder.DMY, PeriodKind.MONTH).map(DateRange::last))
                .isEmpty();
    }
}
