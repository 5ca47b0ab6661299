package org.hito.operation.year;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/**
 * Calculates when the planning and reporting tasks of an operating year are due, in working days. The numbers of days
 * are Hito's own choice, because the cluster methodology that it implements gives none.
 */
@Component
public class YearDueDates {

    private static final int TO_PLAN = 20;
    private static final int AFTER_A_QUARTER = 10;
    private static final int AFTER_THE_YEAR = 20;

    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final Clock clock;

    YearDueDates(WorkingDays days, CommunityCalendar calendar, Clock clock) {
        this.days = days;
        this.calendar = calendar;
        this.clock = clock;
    }

    /** The due date of the next task for the year's status. */
    public Instant due(OperatingYear operatingYear) {
        return switch (operatingYear.status()) {
            case PLANNING ->
                !operatingYear.hasBegun(calendar.today())
                        ? calendar.endOf(operatingYear.first().minusDays(1))
                        : days.endOfWorkingDay(TO_PLAN, clock.instant());
            case REPORTED, CLOSED -> days.endOfWorkingDay(TO_PLAN, clock.instant());
            case APPROVED ->
                operatingYear.hasUnreportedPeriods()
                        ? days.endOfWorkingDay(
                                AFTER_A_QUARTER,
                                calendar.endOf(operatingYear.nextPeriod().lastDay(operatingYear.number())))
                        : days.endOfWorkingDay(AFTER_THE_YEAR, calendar.endOf(operatingYear.last()));
        };
    }

    /** The last day for the annual report of a calendar year. */
    public LocalDate reportDay(int year) {
        return days.plus(LocalDate.of(year, 12, 31), AFTER_THE_YEAR);
    }
}
