package org.hito.workflow.deadline;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.platform.sql.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * A due date that does not belong to a process task, such as that of a to-do or a measurement. The calendar and the
 * task list show it.
 *
 * @param kind the {@link DeadlineSource#kind} that declares it
 * @param path a page about it that the current user may open
 * @param mine whether it is pending work of the current user
 */
public record Deadline(
        String kind,
        UUID id,
        LocalDate day,
        String title,
        String path,
        @Nullable UUID initiative,
        @Nullable String initiativeName,
        boolean mine,
        boolean overdue) {

    /** The position after this deadline in a list. */
    public Cursor cursor() {
        return Cursor.of(day, id);
    }
}
