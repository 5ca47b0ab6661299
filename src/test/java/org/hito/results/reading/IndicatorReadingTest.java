package org.hito.results.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Series;
import org.hito.results.indicator.Target;
import org.hito.workflow.engine.DecisionTables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how far a value is behind its targets, and the status that the decision table derives from that. */
class IndicatorReadingTest {

    private static final LocalDate START = LocalDate.of(2026, 1, 1);

    @ParameterizedTest(name = "{0}: from {1} to {2}, {4} after {3} days lags {5} %")
    @CsvSource({
        "UP,   0, 100,   5,   0,   5, ON_COURSE",
        "UP,   0, 100, 100,  95,   5, ON_COURSE",
        "UP,   0, 100, 100, 120,   0, ON_COURSE",
        "UP,   0, 100, 100,  75,  25, BEHIND",
        "UP,   0, 100, 100,  50,  50, OFF_COURSE",
        "UP,   0, 100, 100, -80, 100, OFF_COURSE",
        "UP,   0, 100, 400,  95,   5, ON_COURSE",
        "DOWN, 40, 20, 100,  18,   0, ON_COURSE",
        "DOWN, 40, 20, 100,  25,  25, BEHIND",
        "DOWN, 40, 20, 100,  44, 100, OFF_COURSE",
        "UP,  50,  50, 100,  48,   4, ON_COURSE",
        "DOWN, 0,   0, 100,   1, 100, OFF_COURSE"
    })
    void computesTheLagBehindTheTargetPathAndItsReading(
            Direction direction,
            BigDecimal from,
            BigDecimal to,
            int days,
            BigDecimal measured,
            int lag,
            Reading reading) {
        Baseline baseline = new Baseline(from, START, "Encuesta");
        Series series = new Series(1, baseline, List.of(new Target(to, START.plusDays(100))));

        int found = new TargetPath(baseline, series, direction).lag(START.plusDays(days), measured);

        assertThat(found).isEqualTo(lag);
        assertThat(read("COMPARABLE", 1, found)).isEqualTo(reading.name());
    }

    @ParameterizedTest
    @CsvSource({"NO_BASELINE, 0", "NO_TARGET, 0", "NOT_MEASURED, 5", "COMPARABLE, 2"})
    void readingIsNoDataWithoutBaselineTargetOrRecentMeasurement(String basis, int missed) {
        assertThat(read(basis, missed, 0)).isEqualTo("NO_DATA");
    }

    private static Object read(String basis, int missed, int lag) {
        return DecisionTables.evaluate(
                        "results", RateIndicators.DECISION, Map.of("basis", basis, "missed", missed, "lag", lag))
                .get(0)
                .get("reading");
    }
}
