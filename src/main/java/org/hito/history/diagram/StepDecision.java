package org.hito.history.diagram;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A council's round, a gate decision or the review of a request, at a step of a diagram.
 *
 * @param status the constant whose badge stands for the outcome
 * @param at null while the vote is open
 * @param by the council or the person
 * @param votePage null unless a council decided and the user may open its vote
 * @param gatePage null unless it is a gate decision
 */
public record StepDecision(
        String status,
        String outcome,
        @Nullable Instant at,
        @Nullable String by,
        @Nullable String tally,
        @Nullable String dispute,
        @Nullable String votePage,
        @Nullable String gatePage) {}
