package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/**
 * Calculates when the reminder for a condition of an approval is sent, and when the condition lapses. The periods are Hito's
 * own choice; the Chamber's method for cluster initiatives defines none.
 */
@Component
public class ConditionDates {

    private static final int REMINDED_BEFORE = 5;
    private static final int TIME_TO_MEET = 5;

    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final Clock clock;

    ConditionDates(WorkingDays days, CommunityCalendar calendar, Clock clock) {
        this.days = days;
        this.calendar = calendar;
        this.clock = clock;
    }

    /** The first instant after the due date. */
    public Instant endOfDueDate(LocalDate due) {
        return calendar.startOf(due.plusDays(1));
    }

    /** When the condition lapses. It lapses only once. */
    public Instant lapse(TrackedCondition condition) {
        return condition.lapsed() == null ? endOfDueDate(condition.due()) : CommunityCalendar.NEVER;
    }

    /**
     * Five working days before the due date. There is no reminder if that has passed, because the assignee was notified when
     * the task was created.
     */
    public Instant reminder(LocalDate due) {
        LocalDate day = due;
        for (int left = REMINDED_BEFORE; left > 0; ) {
            day = day.minusDays(1);
            if (days.isWorkingDay(day)) {
                left--;
            }
        }
        Instant moment = calendar.startOf(day);
        return moment.isAfter(clock.instant()) ? moment : CommunityCalendar.NEVER;
    }

    /** Evidence may have been submitted on time, and be sent back after the due date. */
    LocalDate afterSentBack(TrackedCondition condition) {
        return condition.lapsed() == null ? withTimeToMeet(condition.due()) : condition.due();
    }

    /** The date stands unless it has passed. The owner then gets five working days from now. */
    LocalDate withTimeToMeet(LocalDate due) {
        return due.isBefore(calendar.today())
                ? calendar.dayOf(days.endOfWorkingDay(TIME_TO_MEET, clock.instant()))
                : due;
    }

    /** Whether the date extends the condition. For a lapsed condition it must also be in the future. */
    boolean extendsDeadline(TrackedCondition condition, LocalDate until) {
        return until.isAfter(condition.due()) && (condition.lapsed() == null || until.isAfter(calendar.today()));
    }
}
