package org.hito.project.register;

/** The possible outcomes of a gate decision. */
public enum GateOutcome {
    GO,
    HOLD,
    RECYCLE,
    KILL
}
