package org.hito.workflow.tasklist;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * One row of a user's task list: either a process task or a deadline.
 *
 * @param type TASK or the kind of a deadline, such as ACTION; more values may be added
 * @param about the initiative, and for a task also its subject and project
 * @param claimed whether it is a task that the current user has claimed
 */
public record PendingItem(
        String type,
        String id,
        String title,
        String about,
        @Nullable LocalDate due,
        boolean overdue,
        boolean claimed,
        String url) {}
