package org.hito.workflow.task;

import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.InboxCount;
import org.hito.platform.ReadOnce;
import org.hito.platform.past.Past;
import org.hito.workflow.deadline.Deadlines;
import org.springframework.stereotype.Component;

/** Counts the rows of the list of pending work, which are tasks and deadlines. Every page shows the count, so it takes one statement. */
@Component
class PendingCount implements InboxCount {

    /** The menu shows "99+". */
    private static final int CAP = 100;

    private final Audience audience;
    private final Deadlines deadlines;
    private final CurrentActor actor;
    private final Past past;

    PendingCount(Audience audience, Deadlines deadlines, CurrentActor actor, Past past) {
        this.audience = audience;
        this.deadlines = deadlines;
        this.actor = actor;
        this.past = past;
    }

    /** A page of a past date also shows today's count. */
    @Override
    public int ofCurrentPerson() {
        return ReadOnce.read(new CountOf(actor.person()), () -> past.now(this::count));
    }

    private record CountOf(UUID person) {}

    private int count() {
        Audience.Answers answers = audience.of(actor.person());
        return deadlines.countPendingWith(TasksOfPerson.ids(answers, CAP), answers::bind, CAP);
    }
}
