package org.hito.organisation.enrolment;

import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/** A firm as it is proposed. */
public record RequestEnrolmentForm(String taxId, ChainLink chainLink, @Nullable String why) {}
