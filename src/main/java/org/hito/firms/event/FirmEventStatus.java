package org.hito.firms.event;

/** The stored status of a firm event. */
public enum FirmEventStatus {
    /** It is upcoming or under way, or nobody has concluded it yet. */
    CALLED,
    TOOK_PLACE,
    CALLED_OFF
}
