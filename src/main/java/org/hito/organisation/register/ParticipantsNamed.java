package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published when organisations are entered as participants of an initiative. A listener then checks the eligibility of
 * the firms among them.
 */
public record ParticipantsNamed(UUID initiative, List<Named> actors) {

    /** @param link null if it is not known */
    public record Named(UUID organisation, @Nullable ChainLink link) {}
}
