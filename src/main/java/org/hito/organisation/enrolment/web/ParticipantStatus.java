package org.hito.organisation.enrolment.web;

import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.register.Standing;

/** The status of a row in the list of participants. Those that await a decision come first. */
enum ParticipantStatus {
    REQUESTED,
    TO_DECIDE,
    ENROLLED,
    INCOMPLETE,
    CONTRIBUTOR,
    NOT_ELIGIBLE,
    DECLINED,
    DROPPED,
    LEFT;

    static ParticipantStatus of(EnrolmentStatus status) {
        return switch (status) {
            case REQUESTED -> REQUESTED;
            case TO_DECIDE -> TO_DECIDE;
            case ENROLLED -> ENROLLED;
            case INCOMPLETE -> INCOMPLETE;
            case NOT_ELIGIBLE -> NOT_ELIGIBLE;
            case DECLINED -> DECLINED;
            case DROPPED -> DROPPED;
            case LEFT -> LEFT;
        };
    }

    static ParticipantStatus of(Standing standing) {
        return switch (standing) {
            case PARTICIPANT -> ENROLLED;
            case TO_DECIDE -> TO_DECIDE;
            case TO_COMPLETE -> INCOMPLETE;
            case NOT_ADMITTED -> NOT_ELIGIBLE;
            case LEFT -> LEFT;
            case CONTRIBUTOR -> CONTRIBUTOR;
        };
    }
}
