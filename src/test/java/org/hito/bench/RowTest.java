package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowTest {

    @ParameterizedTest
    @CsvSource({"6, 5, true", "105, 100, true", "7.5, 5, false", "115, 100, false"})
    void onlySlowerByBothATenthAndTwoMillisecondsIsAMiss(double now, double before, boolean met) {
        assertThat(Row.of("page", now * 1e6, before * 1e6, Row::millis, LastRelease.AIM, 1)
                        .met())
                .isEqualTo(met);
    }
}
