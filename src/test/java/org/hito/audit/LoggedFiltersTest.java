package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoggedFiltersTest {

    @ParameterizedTest
    @CsvSource({
        "/x?charges-q=rosa&charges-sort=-date, /x?charges-q=…&charges-sort=-date",
        "/x?%71=rosa%26luz&q=, /x?q=…&q=",
        "/x?taxId=63123456&after=Um9zYSBNb3Jh, /x?taxId=…&after=…",
        "/x?unknown=Rosa+Mora&to=/people%3Fq%3Drosa, /x?unknown=…&to=…",
        "/x?at=2026-03-01T10%3A00%3A00Z&seed=marzo+2026, /x?at=2026-03-01T10:00:00Z&seed=marzo 2026",
        "/x?person=0b0e7a52-6c3e-4c57-9d0e-3f5a1c2b4d6e, /x?person=0b0e7a52-6c3e-4c57-9d0e-3f5a1c2b4d6e"
    })
    void onlyFiltersAreLogged(String url, String logged) {
        assertThat(LoggedFilters.inUrl(url)).isEqualTo(logged);
    }
}
