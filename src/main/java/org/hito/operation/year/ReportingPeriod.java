package org.hito.operation.year;

import java.time.LocalDate;
import java.time.YearMonth;

/**
 * The part of a calendar year that one progress report covers.
 *
 * @param number from 1 to {@code perYear}
 * @param perYear 4 for quarters, 3 for four-month periods, 2 for half-years and 1 for the whole year
 */
public record ReportingPeriod(int number, int perYear) {

    public static final int QUARTERS = 4;

    /** The period in which a quarter ends. */
    static ReportingPeriod ofQuarter(int quarter, int perYear) {
        return new ReportingPeriod((quarter * perYear + QUARTERS - 1) / QUARTERS, perYear);
    }

    /** A later period of the same year, or its last one. */
    ReportingPeriod plus(int periods) {
        return new ReportingPeriod(Math.min(perYear, number + periods), perYear);
    }

    LocalDate lastDay(int year) {
        return YearMonth.of(year, number * 12 / perYear).atEndOfMonth();
    }

    /** The model's variable {@code quartersLeft} after this period's report: 3 after the first, 2 after the second, and 0 after the last. */
    public int countdown() {
        return number == perYear ? 0 : QUARTERS - number;
    }

    public String textKey() {
        return "operation.period." + perYear + "." + number;
    }
}
