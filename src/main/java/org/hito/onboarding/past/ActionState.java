package org.hito.onboarding.past;

/** The status of a plan's action in the workbook. */
public enum ActionState {
    NOT_STARTED,
    UNDER_WAY,
    FINISHED
}
