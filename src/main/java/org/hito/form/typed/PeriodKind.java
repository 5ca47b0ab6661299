package org.hito.form.typed;

import java.time.YearMonth;

/** The unit of a period that is written like {@code 2025-2}: the 2 may mean a month, a quarter, a semester and so on. */
public enum PeriodKind {
    MONTH(1),
    QUARTER(3),
    SEMESTER(6),
    TWO_MONTHS(2),
    FOUR_MONTHS(4);

    private final int months;

    PeriodKind(int months) {
        this.months = months;
    }

    /** @throws java.time.DateTimeException if a year has no period with this number */
    DateRange range(int year, int number) {
        return DateRange.ofMonths(YearMonth.of(year, number * months), months);
    }
}
