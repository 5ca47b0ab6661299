package org.hito.workflow.task;

import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.OpenTaskCounter;
import org.hito.platform.RequestCache;
import org.hito.platform.past.AsOfReader;
import org.hito.workflow.deadline.Deadlines;
import org.springframework.stereotype.Component;

/**
 * Counts the current user's pending tasks and deadlines for the navigation menu. Every page shows the count, so it uses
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

    PendingCount(Audience audience, Deadlines deadlines, CurrentUser currentUser, AsOfReader asOfReader) {
        this.audience = audience;
        this.deadlines = deadlines;
        this.currentUser = currentUser;
        this.asOfReader = asOfReader;
    }

    /** A page of a past date also shows today's count. */
    @Override
    public int ofCurrentPerson() {
        return RequestCache.read(new CountOf(currentUser.person()), () -> asOfReader.now(this::count));
    }

    private record CountOf(UUID person) {}

    private int count() {
        Audience.PersonKeys personKeys = audience.of(currentUser.person());
        return deadlines.countPendingWith(TaskListSql.ids(personKeys, CAP), personKeys::bind, CAP);
    }
}
