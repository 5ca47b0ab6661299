package org.hito.assurance.finding.process;

import org.jspecify.annotations.Nullable;

/** The author's decision on whether an answer settles a finding. */
record JudgeAnswerForm(@Nullable String finding, @Nullable String answer, Decision decision, String grounds) {

    enum Decision {
        CLOSE,
        RETURN
    }
}
