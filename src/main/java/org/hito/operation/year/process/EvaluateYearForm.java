package org.hito.operation.year.process;

import org.jspecify.annotations.Nullable;

/** The form data of an operating year's evaluation: how far its goal was achieved, the results and the lessons. */
record EvaluateYearForm(
        @Nullable String design, @Nullable String goal, String achieved, String results, String lessons) {}
