package org.hito.platform.community;

import java.time.LocalDate;

/** Counts the community's working days. The implementation defines which days those are. */
public interface WorkingCalendar {

    /** The number of working days after the first date, up to and including the last. */
    int workingDays(LocalDate after, LocalDate last);

    /** How many working days a date is after the planned one: at least 1 if it is later, even on a day off, and otherwise 0. */
    default int late(LocalDate planned, LocalDate day) {
        return day.isAfter(planned) ? Math.max(1, workingDays(planned, day)) : 0;
    }
}
