package org.hito.operation.year.process;

import org.jspecify.annotations.Nullable;

/** The evaluation of a year, with its evaluation design and goal. */
record EvaluateYearForm(
        @Nullable String design, @Nullable String goal, String achieved, String results, String lessons) {}
