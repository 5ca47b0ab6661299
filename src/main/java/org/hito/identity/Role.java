package org.hito.identity;

/** A user's application-wide role. Membership of a council or of an initiative's team grants further permissions. */
public enum Role {
    DIRECTOR,
    PROFESSIONAL,
    SECRETARY,
    AUDITOR,
    ADMINISTRATOR
}
