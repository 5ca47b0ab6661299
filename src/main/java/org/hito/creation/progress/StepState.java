package org.hito.creation.progress;

/** Where a step of a phase stands. */
public enum StepState {
    DONE,
    OPEN,
    DRAFTED,
    NOT_STARTED,
    WAIVED;

    public boolean isFinished() {
        return this == DONE || this == WAIVED;
    }
}
