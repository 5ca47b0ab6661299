package org.hito.results.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.results.indicator.Series;
import org.hito.results.measurement.Measurement;
import org.hito.results.reading.IndicatorValueRow.Kind;
import org.junit.jupiter.api.Test;

/** Tests the chart when a new baseline is dated before the last measurement. */
class IndicatorChartTest {

    private static final LocalDate FIRST = LocalDate.of(2025, 1, 15);
    private static final LocalDate BREAK = LocalDate.of(2026, 1, 15);
    private static final LocalDate DECIDED = LocalDate.of(2026, 12, 20);

    private final Indicator indicator = new Indicator(
            UUID.randomUUID(),
            UUID.randomUUID(),
            IndicatorSubject.INITIATIVE,
            "Exportaciones",
            ResultArea.EXPORTS,
            ResultLevel.FINAL,
            "millones",
            Direction.UP,
            "Aduana",
            UUID.randomUUID(),
            Frequency.MONTHLY,
            Instant.parse("2025-01-20T12:00:00Z"),
            List.of(
                    new Series(1, new Baseline(BigDecimal.ONE, FIRST, "Aduana"), List.of()),
                    new Series(
                            2,
                            new Baseline(BigDecimal.TEN, BREAK, "Censo"),
                            List.of(),
                            Instant.parse("2026-12-20T12:00:00Z"))));

    private final RatedIndicator read = new RatedIndicator(
            indicator,
            List.of(
                    measured(1, LocalDate.of(2025, 6, 1)),
                    measured(1, LocalDate.of(2026, 12, 1)),
                    measured(2, DECIDED)),
            null,
            null,
            Reading.NO_DATA,
            "",
            DECIDED,
            null,
            List.of());

    @Test
    void aSeriesIsDrawnUntilTheNextOneBegins() {
        IndicatorChart chart = IndicatorChart.of(read);

        assertThat(chart).isNotNull();
        assertThat(chart.measured())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line.split(" ")).hasSize(2));
        assertThat(chart.breaks())
                .singleElement()
                .satisfies(at -> assertThat(chart.measured().get(1)).startsWith(at + ","));
    }

    @Test
    void tableListsValuesByDateAndMarksThoseOfAnEarlierSeries() {
        assertThat(read.values())
                .extracting(IndicatorValueRow::kind)
                .containsExactly(Kind.BASELINE, Kind.MEASURED, Kind.ANOTHER_BASELINE, Kind.EARLIER, Kind.MEASURED);
    }

    @Test
    void firstMeasurementOfANewSeriesIsDueOnePeriodAfterItsAdoption() {
        assertThat(indicator.due(null, DECIDED)).isEqualTo(DECIDED.plusMonths(1));
        assertThat(indicator.followedSince()).isEqualTo("2026-12-20T12:00:00Z");
    }

    private Measurement measured(int series, LocalDate on) {
        return new Measurement(
                UUID.randomUUID(),
                indicator.id(),
                series,
                BigDecimal.valueOf(5),
                on,
                "Aduana",
                List.of(),
                indicator.responsible(),
                Instant.EPOCH,
                null);
    }
}
