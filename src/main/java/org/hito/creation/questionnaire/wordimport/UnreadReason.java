package org.hito.creation.questionnaire.wordimport;

/** Why something in a returned file is not taken as it stands. */
public enum UnreadReason {
    OUTSIDE_ANSWERS,
    COMMENT,
    FOOTNOTE,
    TEXT_BOX,
    PICTURE,
    STRUCK_OUT,
    UNKNOWN_COLUMN,
    SECOND_ANSWER,
    NOT_UNDERSTOOD,
    SEVERAL_CHOICES,
    NOT_ASKED,
    NOT_WRITABLE,
    NO_ROOM,
    STEP_CLOSED,
    CHOICE_IN_DOUBT,
    ASSUMED;

    /** Whether the text does go into the draft, where somebody should check it. */
    boolean isKept() {
        return this == CHOICE_IN_DOUBT || this == ASSUMED;
    }
}
