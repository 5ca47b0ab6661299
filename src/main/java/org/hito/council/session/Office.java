package org.hito.council.session;

/** The two offices that run a session and sign its minutes. */
public enum Office {
    CHAIR,
    SECRETARY
}
