package org.hito.results.measurement;

import java.util.List;
import org.hito.platform.Doubts;
import org.hito.results.indicator.Indicator;
import org.springframework.stereotype.Component;

/** Raises a doubt about a measurement that is outside the {@link UsualRange} of its series. */
@Component
class MeasurementDoubts {

    private final Measurements measurements;
    private final Doubts doubts;

    MeasurementDoubts(Measurements measurements, Doubts doubts) {
        this.measurements = measurements;
        this.doubts = doubts;
    }

    /** Call it before the measurement is stored. A value that it corrects or replaces is no evidence of what is usual. */
    void check(Indicator indicator, Measurement entered) {
        List<Measurement> others = measurements.of(indicator.id()).stream()
                .filter(it -> !it.id().equals(entered.corrects()) && !it.on().equals(entered.on()))
                .toList();
        UsualRange usual = UsualRange.of(indicator, others, UsualRange.targets(indicator));
        if (usual.exceedsPercentage(entered.value())) {
            doubts.raise("PERCENTAGE_ABOVE_100", entered.value(), indicator.name());
        } else if (usual.excludes(entered.value())) {
            doubts.raise("UNUSUAL_MEASUREMENT", entered.value(), indicator.name(), indicator.unit());
        }
    }
}
