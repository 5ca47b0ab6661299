package org.hito.results.indicator;

import java.time.LocalDate;

/** How often an indicator is measured. */
public enum Frequency {
    MONTHLY(1),
    QUARTERLY(3),
    HALF_YEARLY(6),
    YEARLY(12);

    private final int months;

    Frequency(int months) {
        this.months = months;
    }

    public int months() {
        return months;
    }

    /** The end of a month is followed by the end of a month, so that quarterly measurements stay on the quarters' ends. */
    public LocalDate after(LocalDate day) {
        LocalDate next = day.plusMonths(months);
        return day.getDayOfMonth() == day.lengthOfMonth() ? next.withDayOfMonth(next.lengthOfMonth()) : next;
    }

    /** The last end of a period up to a day, counting from an earlier end. */
    public LocalDate lastEnd(LocalDate earlierEnd, LocalDate day) {
        LocalDate end = earlierEnd;
        while (!after(end).isAfter(day)) {
            end = after(end);
        }
        return end;
    }
}
