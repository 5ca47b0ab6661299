package org.hito.firms.event;

/** The stored status of a firm event. */
public enum FirmEventStatus {
    /** It is upcoming or under way. */
    CALLED,
    TOOK_PLACE,
    CALLED_OFF
}
