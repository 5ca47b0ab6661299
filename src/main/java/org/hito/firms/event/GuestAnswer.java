package org.hito.firms.event;

/** A firm's reply to an invitation. */
public enum GuestAnswer {
    YES,
    NO
}
