package org.hito.firms.encounter;

/** Where a firm stands towards an encounter; what was seen at the door counts before what it had said. */
public enum GuestStanding {
    INVITED,
    COMING,
    NOT_COMING,
    CAME,
    STAYED_AWAY
}
