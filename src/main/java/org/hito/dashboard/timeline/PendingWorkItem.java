package org.hito.dashboard.timeline;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An item of pending work and the people responsible for it.
 *
 * @param what the step and its subject
 * @param who the names of those who can do it; never empty, because unassigned work falls to the administrators
 * @param due null if there is no due date or the work is on hold
 */
public record PendingWorkItem(
        String what,
        List<String> who,
        Instant since,
        @Nullable Instant due) {

    PendingWorkItem withAssignees(List<String> names) {
        return new PendingWorkItem(what, names, since, due);
    }
}
