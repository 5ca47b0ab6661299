package org.hito.results.reading;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Series;
import org.hito.results.measurement.Measurement;
import org.jspecify.annotations.Nullable;

/**
 * A baseline or a measurement, as a row in an indicator's table of values.
 *
 * @param id the measurement's id; null for a baseline
 */
public record IndicatorValueRow(
        @Nullable UUID id, Kind kind, LocalDate on, BigDecimal value, String source, List<String> evidence) {

    /** EARLIER is a measurement of the previous series that is dated after the next baseline took effect. */
    public enum Kind {
        BASELINE,
        ANOTHER_BASELINE,
        MEASURED,
        EARLIER
    }

    /** Returns the rows of all series in date order. */
    static List<IndicatorValueRow> of(List<Series> all, List<Measurement> measurements) {
        List<IndicatorValueRow> rows = new ArrayList<>();
        for (Series series : all) {
            LocalDate end = IndicatorChart.end(all, series);
            Baseline baseline = series.baseline();
            if (baseline != null) {
                Kind kind = series.number() == 1 ? Kind.BASELINE : Kind.ANOTHER_BASELINE;
                rows.add(new IndicatorValueRow(
                        null, kind, baseline.on(), baseline.value(), baseline.source(), List.of()));
            }
            measurements.stream()
                    .filter(it -> it.series() == series.number())
                    .map(it -> new IndicatorValueRow(
                            it.id(),
                            it.on().isAfter(end) ? Kind.EARLIER : Kind.MEASURED,
                            it.on(),
                            it.value(),
                            it.source(),
                            it.evidence()))
                    .forEach(rows::add);
        }
        rows.sort(Comparator.comparing(IndicatorValueRow::on));
        return rows;
    }
}
