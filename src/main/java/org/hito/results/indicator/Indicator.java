package org.hito.results.indicator;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Something that is measured again and again.
 *
 * @param source where its values come from
 * @param responsible person of the team who sees to it that it is measured
 * @param series oldest first, never empty; the last one runs
 */
public record Indicator(
        UUID id,
        UUID initiative,
        IndicatorSubject subject,
        String name,
        ResultArea area,
        ResultLevel level,
        String unit,
        Direction direction,
        String source,
        UUID responsible,
        Frequency frequency,
        Instant definedAt,
        List<Series> series) {

    /** The record type in the API. */
    public static final String TYPE = "indicator";

    public Series running() {
        return series.get(series.size() - 1);
    }

    public @Nullable Baseline baseline() {
        return running().baseline();
    }

    /** Since when the running series is to be measured, whatever day its baseline is of. */
    public Instant followedSince() {
        return Objects.requireNonNullElse(running().begunAt(), definedAt);
    }

    /**
     * When the next measurement is expected. Nobody is late with what there was no series for.
     *
     * @param measured day of the last one of the running series, or null
     * @param followed day since which that series is to be measured
     */
    public LocalDate due(@Nullable LocalDate measured, LocalDate followed) {
        Baseline baseline = baseline();
        LocalDate since = measured != null && !precedesBaseline(measured)
                ? measured
                : baseline != null && baseline.on().isAfter(followed) ? baseline.on() : followed;
        return frequency.after(since);
    }

    /** Whether a value of that day is history, which affects neither the reading nor the date of the next measurement. */
    public boolean precedesBaseline(LocalDate day) {
        Baseline baseline = baseline();
        return baseline != null && day.isBefore(baseline.on());
    }
}
