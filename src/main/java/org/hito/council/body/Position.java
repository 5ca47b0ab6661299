package org.hito.council.body;

/** A seat's position in its council or committee: chair or member. */
public enum Position {
    CHAIR,
    MEMBER
}
