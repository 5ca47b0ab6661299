package org.hito.organisation.register;

/** An organisation's participation status in an initiative. */
public enum Standing {
    PARTICIPANT,
    /** It joined before the rules were applied and fails them. The director decides whether it stays. */
    TO_DECIDE,
    /** It does not participate until its missing data are entered. */
    TO_COMPLETE,
    NOT_ADMITTED,
    LEFT,
    /** It contributes but does not participate. */
    CONTRIBUTOR
}
