package org.hito.identity;

/** A person's application-wide roles. Seats in bodies and places in teams grant further permissions. */
public enum Role {
    DIRECTOR,
    PROFESSIONAL,
    SECRETARY,
    AUDITOR,
    ADMINISTRATOR
}
