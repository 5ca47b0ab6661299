package org.hito.council.session;

/** The status of an agenda item. */
public enum AgendaStatus {
    WAITING,
    OPEN,
    DECIDED,
    /** Too few seats were present; the matter stays pending and may be called again. */
    NO_QUORUM,
    LEFT_OUT
}
