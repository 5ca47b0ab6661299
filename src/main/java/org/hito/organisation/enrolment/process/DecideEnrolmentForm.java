package org.hito.organisation.enrolment.process;

import org.jspecify.annotations.Nullable;

/** The form on which the director admits or declines a firm. */
record DecideEnrolmentForm(
        @Nullable String firm,
        @Nullable String place,
        @Nullable String why,
        @Nullable String identity,
        Decision decision,
        @Nullable String grounds) {

    /** The first constant is the option that advances the process. */
    public enum Decision {
        ENROL,
        DECLINE
    }
}
