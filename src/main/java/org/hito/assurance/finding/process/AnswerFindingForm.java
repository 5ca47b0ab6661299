package org.hito.assurance.finding.process;

import org.jspecify.annotations.Nullable;

/** What the owner of a finding says to it. */
public record AnswerFindingForm(@Nullable String finding, @Nullable String missing, String answer) {}
