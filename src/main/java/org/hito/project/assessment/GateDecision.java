package org.hito.project.assessment;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateRule;
import org.jspecify.annotations.Nullable;

/**
 * A stored decision at a project's gate (the review that ends a stage): continue, pause, send back or cancel.
 *
 * @param decidedBy the director or the person who decided instead; null if a council decided
 * @param rule the rule that made this person the decider; null if a council decided, and in older decisions
 * @param item the id of the question put to the council, or null
 * @param released the money that the decision released
 * @param beforeGate whether the project was cancelled before it had reached this gate
 * @param rework whether a return only asks to correct the stage that has just ended
 */
public record GateDecision(
        int number,
        Gate gate,
        GateOutcome outcome,
        String grounds,
        @Nullable LocalDate heldUntil,
        @Nullable UUID decidedBy,
        @Nullable GateRule rule,
        @Nullable UUID item,
        BigDecimal released,
        Instant at,
        boolean beforeGate,
        boolean rework) {

    /** Whether the project waits at the same gate once it is resumed or reopened. */
    public boolean staysAtGate() {
        return outcome == GateOutcome.HOLD || (outcome == GateOutcome.KILL && !beforeGate);
    }
}
