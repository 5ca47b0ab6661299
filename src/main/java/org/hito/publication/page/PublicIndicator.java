package org.hito.publication.page;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Series;
import org.hito.results.reading.RatedIndicator;
import org.jspecify.annotations.Nullable;

/**
 * An indicator on a public page, measured from its current baseline.
 *
 * @param measured oldest first; never empty, because an indicator without measurements is not published
 * @param changed whether it had another baseline before
 */
public record PublicIndicator(
        UUID id,
        IndicatorSubject subject,
        String name,
        String unit,
        Direction direction,
        Value baseline,
        List<Value> measured,
        List<Value> targets,
        boolean changed) {

    /** @param source the source of the value; null for a target */
    public record Value(
            BigDecimal value, LocalDate on, @Nullable String source) {}

    /** Returns null if the indicator has no baseline or no measurement. */
    static @Nullable PublicIndicator of(RatedIndicator read) {
        Indicator it = read.indicator();
        Series running = it.running();
        Baseline baseline = it.baseline();
        if (baseline == null || read.last() == null) {
            return null;
        }
        return new PublicIndicator(
                it.id(),
                it.subject(),
                it.name(),
                it.unit(),
                it.direction(),
                new Value(baseline.value(), baseline.on(), baseline.source()),
                read.measurements().stream()
                        .filter(one -> one.series() == running.number())
                        .map(one -> new Value(one.value(), one.on(), one.source()))
                        .toList(),
                running.targets().stream()
                        .map(target -> new Value(target.value(), target.by(), null))
                        .toList(),
                running.number() > 1);
    }

    public Value last() {
        return measured.getLast();
    }

    /** The target that is next after the last measurement, else the last one, or null. */
    public @Nullable Value target() {
        return targets.stream()
                .filter(it -> !it.on().isBefore(last().on()))
                .findFirst()
                .orElse(targets.isEmpty() ? null : targets.getLast());
    }

    public PublicIndicatorChart picture() {
        return PublicIndicatorChart.of(this);
    }
}
