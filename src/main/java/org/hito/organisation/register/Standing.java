package org.hito.organisation.register;

/** What an organisation is to an initiative whose register names it. */
public enum Standing {
    PARTICIPANT,
    /** Takes part since before the rules were asked, and they speak against it: the director decides. */
    TO_DECIDE,
    /** Takes no part until what is missing is known. */
    TO_COMPLETE,
    NOT_ADMITTED,
    LEFT,
    /** Gives something, and takes no part. */
    CONTRIBUTOR
}
