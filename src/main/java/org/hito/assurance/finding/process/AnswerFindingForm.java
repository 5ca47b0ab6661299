package org.hito.assurance.finding.process;

import org.jspecify.annotations.Nullable;

/** The owner's answer to a finding. */
record AnswerFindingForm(@Nullable String finding, @Nullable String missing, String answer) {}
