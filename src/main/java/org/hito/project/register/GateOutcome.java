package org.hito.project.register;

/** The possible decisions at the end of a project stage: continue, pause, send back or cancel. */
public enum GateOutcome {
    GO,
    HOLD,
    RECYCLE,
    KILL;

    /** The key of its label. */
    public String key(boolean rework) {
        return "GateOutcome." + (rework ? "REWORK" : name());
    }
}
