package org.hito.results.reading;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurement;
import org.jspecify.annotations.Nullable;

/**
 * An indicator with its measurements and the status that the decision table gives it.
 *
 * @param measurements oldest first
 * @param last the last measurement of the current series, or null
 * @param expected the expected value on the last measurement's date, or null if unknown
 * @param reason the message key that explains the status
 * @param due the due date of the next measurement; null once the initiative has ended
 * @param endedOn the initiative's last day, or null if it has not ended
 * @param earlier the final status of each replaced series, oldest first
 */
public record RatedIndicator(
        Indicator indicator,
        List<Measurement> measurements,
        @Nullable Measurement last,
        @Nullable BigDecimal expected,
        Reading reading,
        String reason,
        @Nullable LocalDate due,
        @Nullable LocalDate endedOn,
        List<EndedSeries> earlier) {

    /** Series that another baseline replaced on that day or later. */
    public List<EndedSeries> replacedSince(LocalDate day) {
        return earlier.stream().filter(it -> !it.replacedOn().isBefore(day)).toList();
    }

    /** Returns the baselines and measurements in date order. */
    public List<IndicatorValueRow> values() {
        return IndicatorValueRow.of(indicator.series(), measurements);
    }

    /** Whether a measurement is overdue on that date. */
    public boolean lateOn(LocalDate day) {
        return due != null && due.isBefore(day);
    }

    /** The target that is next after a day, or the last one; null where there is none. */
    public @Nullable Target next(LocalDate day) {
        List<Target> targets = indicator.running().targets();
        return targets.stream()
                .filter(it -> !it.by().isBefore(day))
                .findFirst()
                .orElse(targets.isEmpty() ? null : targets.getLast());
    }
}
