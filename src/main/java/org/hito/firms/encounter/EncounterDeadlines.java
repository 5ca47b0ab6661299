package org.hito.firms.encounter;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.WorkingDays;
import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;

/** By when something is to be done about an encounter; never before somebody could do it. */
@Component
public class EncounterDeadlines {
    /** Working days after the last day in which it should be told how it went (ours). */
    private static final int TO_TELL = 3;
    /** The form that is filled in before the encounter; the other one comes after it. */
    private static final String PLAN = "plan-meetings";

    private final FormEntries entries;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final Clock clock;

    EncounterDeadlines(FormEntries entries, CommunityCalendar calendar, WorkingDays days, Clock clock) {
        this.entries = entries;
        this.calendar = calendar;
        this.days = days;
        this.clock = clock;
    }

    /** Of the task that its model waits for now. */
    public Instant ofTask(Encounter it) {
        return entries.newestAbout(it.id().toString(), PLAN).isPresent() ? told(it) : before(it, clock.instant());
    }

    private Instant told(Encounter it) {
        Instant over = calendar.endOf(it.lastDay());
        Instant now = clock.instant();
        return days.endOfWorkingDay(TO_TELL, over.isBefore(now) ? now : over);
    }

    /** The day before it begins; what comes up later is for the same day. */
    Instant before(Encounter it, Instant since) {
        LocalDate dayBefore = it.firstDay().minusDays(1);
        LocalDate first = calendar.dayOf(since);
        return calendar.endOf(dayBefore.isBefore(first) ? first : dayBefore);
    }
}
