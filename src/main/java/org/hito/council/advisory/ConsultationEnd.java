package org.hito.council.advisory;

/** The reason why a consultation was closed. */
public enum ConsultationEnd {
    ALL_ANSWERED,
    DEADLINE,
    DIRECTOR,
    WITHDRAWN
}
