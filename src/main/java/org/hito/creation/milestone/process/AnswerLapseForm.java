package org.hito.creation.milestone.process;

import org.jspecify.annotations.Nullable;

/** The form in which the director answers a council that returned a reopened milestone. */
record AnswerLapseForm(@Nullable String condition, @Nullable String remarks, String answer) {}
