package org.hito.council.session;

/** Whether a session is one of the body's regular meetings. */
public enum SessionType {
    ORDINARY,
    EXTRAORDINARY
}
