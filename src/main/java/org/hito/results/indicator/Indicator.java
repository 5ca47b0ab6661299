package org.hito.results.indicator;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A quantity of an initiative or its cluster that is measured regularly.
 *
 * @param source where its values come from
 * @param responsible the team member responsible for measuring it
 * @param series oldest first, never empty; the last is the current one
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
        return series.getLast();
    }

    public @Nullable Baseline baseline() {
        return running().baseline();
    }

    /** Returns when measuring of the current series began, regardless of its baseline's date. */
    public Instant followedSince() {
        return Objects.requireNonNullElse(running().begunAt(), definedAt);
    }

    /**
     * Returns the date on which the next measurement is due. Time before the series began does not count.
     *
     * @param measured the date of the current series' last measurement, or null
     * @param followed the date on which measuring of that series began
     */
    public LocalDate due(@Nullable LocalDate measured, LocalDate followed) {
        Baseline baseline = baseline();
        LocalDate since = measured != null && !precedesBaseline(measured)
                ? measured
                : baseline != null && baseline.on().isAfter(followed) ? baseline.on() : followed;
        return frequency.after(since);
    }

    /** Whether a value of that date is historical, so that it affects neither the indicator's status nor the next due date. */
    public boolean precedesBaseline(LocalDate day) {
        Baseline baseline = baseline();
        return baseline != null && day.isBefore(baseline.on());
    }

    /** Without the baselines and the later targets that were set after it was stored as {@code then} on that day. */
    public Indicator asPlanned(Indicator then, LocalDate day) {
        List<Series> planned = IntStream.range(0, Math.min(series.size(), then.series.size()))
                .mapToObj(it -> series.get(it).withTargetsAfter(day, then.series.get(it)))
                .toList();
        return new Indicator(
                id,
                initiative,
                subject,
                name,
                area,
                level,
                unit,
                direction,
                source,
                responsible,
                frequency,
                definedAt,
                planned);
    }
}
