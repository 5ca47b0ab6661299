package org.hito.firms.encounter;

/** What a firm says to an invitation. */
public enum GuestAnswer {
    YES,
    NO
}
