package org.hito.creation.questionnaire.wordimport;

/** Why something in a returned file goes into no draft. */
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
    CHOICE_IN_DOUBT,
NOT_ASKED,
    NOT_WRITABLE,
    NO_ROOM,
    STEP_CLOSED
}
