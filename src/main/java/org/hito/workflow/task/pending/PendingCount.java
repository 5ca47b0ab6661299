package org.hito.workflow.task.pending;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.layout.OpenTaskCounter;
import org.hito.platform.past.AsOfReader;
import org.hito.workflow.deadline.Deadlines;
import org.hito.workflow.deadline.Urgency;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskListSql;
import org.springframework.stereotype.Component;

/**
 * Counts the current user's tasks and deadlines that are overdue or due this week. Every page shows the count, so it uses
 * a single SQL statement.
 */
@Component
class PendingCount implements OpenTaskCounter {

    /** The menu shows "99+". */
    private static final int CAP = 100;

    private final Audience audience;
    private final Deadlines deadlines;
    private final CurrentUser currentUser;
    private final AsOfReader asOfReader;
    private final CommunityCalendar calendar;

    PendingCount(
            Audience audience,
            Deadlines deadlines,
            CurrentUser currentUser,
            AsOfReader asOfReader,
            CommunityCalendar calendar) {
        this.audience = audience;
        this.deadlines = deadlines;
        this.currentUser = currentUser;
        this.asOfReader = asOfReader;
        this.calendar = calendar;
    }

    /** A page of a past date also shows today's count. */
    @Override
    public int ofCurrentPerson() {
        return RequestCache.read(new CountOf(currentUser.person()), () -> asOfReader.now(this::count));
    }

    private record CountOf(UUID person) {}

    private int count() {
        Audience.PersonKeys personKeys = audience.of(currentUser.person());
        LocalDate until = calendar.today().plusDays(Urgency.WEEK_DAYS);
        Timestamp dueBefore = Timestamp.from(calendar.startOf(until.plusDays(1)));
        return deadlines.countPendingWith(
                TaskListSql.ids(personKeys, CAP), it -> personKeys.bind(it).param("dueBefore", dueBefore), until, CAP);
    }
}
