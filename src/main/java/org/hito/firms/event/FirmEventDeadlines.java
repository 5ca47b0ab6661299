package org.hito.firms.event;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;

/** Computes the due dates of a firm event's tasks. A due date is never before the task can be done. */
@Component
public class FirmEventDeadlines {
    /** The working days after the event's last day in which to conclude it (Hito's own choice). */
    private static final int TO_TELL = 3;
    /** The form of the task before the event. The other task comes after it. */
    private static final String PLAN = "plan-meetings";

    private final FormEntries entries;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final Clock clock;

    FirmEventDeadlines(FormEntries entries, CommunityCalendar calendar, WorkingDays days, Clock clock) {
        this.entries = entries;
        this.calendar = calendar;
        this.days = days;
        this.clock = clock;
    }

    /** Returns the due date of the event's current task. */
    public Instant ofTask(FirmEvent it) {
        return entries.newestAbout(it.id().toString(), PLAN).isPresent()
                ? conclusionDeadline(it)
                : before(it, clock.instant());
    }

    private Instant conclusionDeadline(FirmEvent it) {
        Instant over = calendar.endOf(it.lastDay());
        Instant now = clock.instant();
        return days.endOfWorkingDay(TO_TELL, over.isBefore(now) ? now : over);
    }

    /** Returns the end of the day before the event. A task created later is due on the day of its creation. */
    Instant before(FirmEvent it, Instant since) {
        LocalDate dayBefore = it.firstDay().minusDays(1);
        LocalDate first = calendar.dayOf(since);
        return calendar.endOf(dayBefore.isBefore(first) ? first : dayBefore);
    }
}
