package org.hito.organisation.enrolment;

/** The status of an enrolment. */
public enum EnrolmentStatus {
    REQUESTED,
    /** The firm fails the region's eligibility rules. */
    NOT_ELIGIBLE,
    /** A form named the firm, and data that the rules need are missing. */
    INCOMPLETE,
    ENROLLED,
    /** The firm joined before the rules were applied. The director decides whether it stays. */
    TO_DECIDE,
    DECLINED,
    /** The request was withdrawn, or its initiative closed. */
    DROPPED,
    /** The firm took part and does so no longer. */
    LEFT
}
