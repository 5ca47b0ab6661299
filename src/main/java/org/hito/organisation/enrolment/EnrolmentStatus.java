package org.hito.organisation.enrolment;

/** Where the request stands. */
public enum EnrolmentStatus {
    REQUESTED,
    /** The rules of the region speak against it. */
    NOT_ELIGIBLE,
    /** A form named the firm, and something that the rules ask about is not known yet. */
    INCOMPLETE,
    ENROLLED,
    /** Takes part since before the rules were asked; the director decides whether it goes on. */
    TO_DECIDE,
    DECLINED,
    /** Taken back, or its initiative closed. */
    DROPPED,
    /** The firm took part and does so no longer. */
    LEFT
}
