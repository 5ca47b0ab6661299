package org.hito.project.register;

import java.math.BigDecimal;

/**
 * The effect of a decision at the end of a project stage: the path that the process takes, and the money released.
 *
 * @param fact the value that the BPMN model reads: an outcome, {@code CYCLE} if execution continues, or {@code REWORK}
 * @param released the money that the decision released
 */
public record GateResult(String fact, BigDecimal released) {

    static final String CYCLE = "CYCLE";
    static final String REWORK = "REWORK";

    /** A return to the stage that has just ended, in a model that can also go further back. */
    public static final GateResult CORRECTION = new GateResult(REWORK, BigDecimal.ZERO);

    static GateResult of(GateOutcome outcome) {
        return new GateResult(outcome.name(), BigDecimal.ZERO);
    }
}
