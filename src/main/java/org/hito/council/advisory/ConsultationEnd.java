package org.hito.council.advisory;

/** The reason why a consultation of an advisory council was closed. */
public enum ConsultationEnd {
    ALL_ANSWERED,
    DEADLINE,
    DIRECTOR,
    WITHDRAWN
}
