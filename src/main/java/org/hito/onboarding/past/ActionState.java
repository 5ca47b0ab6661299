package org.hito.onboarding.past;

/** The status of an annual plan's action, as stated in an imported workbook. */
public enum ActionState {
    NOT_STARTED,
    UNDER_WAY,
    FINISHED
}
