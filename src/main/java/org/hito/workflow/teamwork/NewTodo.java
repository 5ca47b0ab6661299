package org.hito.workflow.teamwork;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The values of a to-do that is not stored yet. */
record NewTodo(
        UUID initiative,
        String title,
        String details,
        UUID assignee,
        Recurrence.Occurrence occurrence,
        @Nullable Recurrence repeats,
        @Nullable UUID organisation,
        UUID createdBy) {}
