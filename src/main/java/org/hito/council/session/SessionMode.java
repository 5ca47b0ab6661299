package org.hito.council.session;

/** Whether a session is held in person, online or both. */
public enum SessionMode {
    IN_PERSON,
    REMOTE,
    MIXED
}
