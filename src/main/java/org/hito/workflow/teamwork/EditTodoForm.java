package org.hito.workflow.teamwork;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The answers to {@code edit-todo.form}. */
record EditTodoForm(
        String title,
        String assignee,
        LocalDate due,
        @Nullable String details,
        @Nullable String repeats) {}
