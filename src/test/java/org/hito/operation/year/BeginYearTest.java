package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BeginYearTest {

    @ParameterizedTest
    @CsvSource({"true, 2026-09-30, 2026", "true, 2026-10-01, 2027", "true, 2026-12-20, 2027", "false, 2026-12-20, 2026"
    })
    void initiativeImportedLateInTheYearPlansTheNextYear(boolean broughtIn, LocalDate today, int year) {
        assertThat(BeginYear.first(broughtIn, today)).isEqualTo(year);
    }
}
