package org.hito.organisation.enrolment;

import java.time.Instant;
import java.util.UUID;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * A participant that an import added to an initiative.
 *
 * @param since when its row was last written
 */
public record ImportedParticipant(
        UUID id,
        UUID initiative,
        UUID organisation,
        String name,
        @Nullable ChainLink chainLink,
        Instant since) {}
