package org.hito.creation.milestone.process;

import org.jspecify.annotations.Nullable;

/**
 * The form in which the director answers the council's remarks on a reopened milestone. A milestone is reopened for a
 * new vote when a condition of its approval was not met in time.
 */
record AnswerLapseForm(@Nullable String condition, @Nullable String remarks, String answer) {}
