package org.hito.operation.year.amendment;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/** The form that adds an action to an initiative's approved annual plan during the year. */
record AddActionForm(
        String name,
        StrategicAxis axis,
        String deliverable,
        String owner,
        LocalDate start,
        LocalDate end,
        @Nullable BigDecimal money,
        @Nullable String indicator,
        @Nullable BigDecimal baseline,
        @Nullable String grounds) {

    YearAction action() {
        return YearAction.planned(axis, name, deliverable, owner, start, end, false, money, indicator)
                .startingFrom(baseline);
    }
}
