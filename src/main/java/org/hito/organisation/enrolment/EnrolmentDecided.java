package org.hito.organisation.enrolment;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published in the transaction in which the director decides on an enrolment.
 *
 * @param requestedBy who proposed the firm
 * @param grounds why it was declined; null if it was admitted
 */
public record EnrolmentDecided(
        UUID enrolment,
        UUID initiative,
        String firm,
        UUID requestedBy,
        boolean enrolled,
        @Nullable String grounds) {}
