package org.hito.form.typed;

import java.time.YearMonth;

/** What the number after the year counts in a period such as {@code 2025-2}. */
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
