package org.hito.results.indicator;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The form data for setting an indicator's first baseline. */
record FreezeBaselineForm(BigDecimal baseline, LocalDate baselineDate, String baselineSource) {

    Baseline read() {
        return new Baseline(baseline, baselineDate, baselineSource.strip());
    }
}
