package org.hito.operation.plan;

/** The status of a plan action, derived from its progress. */
public enum ActionStatus {
    PLANNED,
    UNDER_WAY,
    DONE;

    static ActionStatus at(int progress) {
        if (progress == 0) {
            return PLANNED;
        }
        return progress < YearAction.WHOLE ? UNDER_WAY : DONE;
    }
}
