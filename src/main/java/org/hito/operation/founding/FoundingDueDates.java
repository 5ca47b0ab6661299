package org.hito.operation.founding;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/**
 * Calculates the due dates of the tasks that set up an initiative's advisory council, director and working groups, and when
 * a director's term is up for renewal. The periods are Hito's own choice; the chamber's method gives none.
 */
@Component
public class FoundingDueDates {

    private static final int TO_FOUND = 20;
    private static final int MONTHS_AHEAD = 3;

    private final Appointments appointments;
    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final Clock clock;

    FoundingDueDates(Appointments appointments, WorkingDays days, CommunityCalendar calendar, Clock clock) {
        this.appointments = appointments;
        this.days = days;
        this.calendar = calendar;
        this.clock = clock;
    }

    /** The renewal of a term is due by its last day. */
    public Instant due(Founding founding) {
        Instant usual = days.endOfWorkingDay(TO_FOUND, clock.instant());
        return founding.thing() != Founded.DIRECTION || founding.open()
                ? usual
                : appointments
                        .last(founding.initiative())
                        .map(it -> calendar.endOf(it.until()))
                        .filter(it -> it.isAfter(clock.instant()))
                        .orElse(usual);
    }

    /**
     * When the renewal task opens: ahead of the term's end, but not before the day after the appointment. The result must be
     * stable, because the timer is compared with it when it fires.
     */
    public Instant renewalStart(Founding founding) {
        Appointment term = appointments.last(founding.initiative()).orElseThrow();
        LocalDate dayAfter = calendar.dayOf(term.recordedAt()).plusDays(1);
        LocalDate inTime = term.until().minusMonths(MONTHS_AHEAD);
        return calendar.startOf(inTime.isAfter(dayAfter) ? inTime : dayAfter);
    }
}
