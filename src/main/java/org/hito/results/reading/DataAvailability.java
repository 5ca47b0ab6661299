package org.hito.results.reading;

import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.Measurement;
import org.jspecify.annotations.Nullable;

/** Whether an indicator has the data needed to rate it, or else the first thing that is missing. */
enum DataAvailability {
    NO_BASELINE,
    NO_TARGET,
    NOT_MEASURED,
    COMPARABLE;

    static DataAvailability of(Indicator indicator, @Nullable Measurement last) {
        if (indicator.baseline() == null) {
            return NO_BASELINE;
        }
        if (indicator.running().targets().isEmpty()) {
            return NO_TARGET;
        }
        return last == null ? NOT_MEASURED : COMPARABLE;
    }
}
