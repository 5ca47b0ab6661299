package org.hito.council.body;

/** A seat's position in its body: chair or member. */
public enum Position {
    CHAIR,
    MEMBER
}
