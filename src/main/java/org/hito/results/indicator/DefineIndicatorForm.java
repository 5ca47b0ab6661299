package org.hito.results.indicator;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data for defining an indicator.
 *
 * @param responsible a username
 * @param known YES if the baseline is already known
 */
record DefineIndicatorForm(
        IndicatorSubject subject,
        String name,
        ResultArea area,
        ResultLevel level,
        String unit,
        Direction direction,
        String source,
        String responsible,
        Frequency frequency,
        String known,
        @Nullable BigDecimal baseline,
        @Nullable LocalDate baselineDate,
        @Nullable String baselineSource,
        List<Target> targets) {}
