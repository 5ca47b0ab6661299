package org.hito.assurance.finding.process;

import org.jspecify.annotations.Nullable;

/** Whether an answer settles a finding, in the eyes of who wrote it. */
public record JudgeAnswerForm(@Nullable String finding, @Nullable String answer, Decision decision, String grounds) {

    enum Decision {
        CLOSE,
        RETURN
    }
}
