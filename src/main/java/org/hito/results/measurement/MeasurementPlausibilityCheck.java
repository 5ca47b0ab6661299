package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.results.indicator.Indicator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Warns about a measurement that is outside the {@link UsualRange} of its series. */
@Component
class MeasurementPlausibilityCheck {

    private final Measurements measurements;
    private final PlausibilityWarnings plausibilityWarnings;

    MeasurementPlausibilityCheck(Measurements measurements, PlausibilityWarnings plausibilityWarnings) {
        this.measurements = measurements;
        this.plausibilityWarnings = plausibilityWarnings;
    }

    /** Call it before the measurement is stored. A value that it corrects or replaces is no evidence of what is usual. */
    void check(Indicator indicator, @Nullable UUID replaced, LocalDate day, BigDecimal value) {
        List<Measurement> others = measurements.of(indicator.id()).stream()
                .filter(it -> !it.id().equals(replaced) && !it.on().equals(day))
                .toList();
        UsualRange usual = UsualRange.of(indicator, others, UsualRange.targets(indicator));
        if (usual.exceedsPercentage(value)) {
            plausibilityWarnings.raise("PERCENTAGE_ABOVE_100", value, indicator.name());
        } else if (usual.excludes(value)) {
            plausibilityWarnings.raise("UNUSUAL_MEASUREMENT", value, indicator.name(), indicator.unit());
        }
    }
}
