package org.hito.firms.encounter;

/** A firm's reply to an invitation. */
public enum GuestAnswer {
    YES,
    NO
}
