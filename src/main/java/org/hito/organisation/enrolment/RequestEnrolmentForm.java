package org.hito.organisation.enrolment;

import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/** The form that proposes a firm for an initiative. */
record RequestEnrolmentForm(
        String taxId, ChainLink chainLink, @Nullable String why) {}
