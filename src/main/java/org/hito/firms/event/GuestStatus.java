package org.hito.firms.event;

/** A guest's status at a firm event. Recorded attendance takes precedence over the reply. */
public enum GuestStatus {
    INVITED,
    COMING,
    NOT_COMING,
    CAME,
    STAYED_AWAY
}
