package org.hito.results.change;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Target;

/** The form data for proposing a new baseline. */
record ChangeBaselineForm(
        BigDecimal baseline, LocalDate baselineDate, String baselineSource, String grounds, List<Target> targets) {

    Baseline read() {
        return new Baseline(baseline, baselineDate, baselineSource.strip());
    }
}
