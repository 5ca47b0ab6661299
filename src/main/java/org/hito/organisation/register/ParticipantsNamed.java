package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Published when organisations are named as participants of an initiative. The region's rules then decide on the firms. */
public record ParticipantsNamed(UUID initiative, List<Named> actors) {

    /** @param link null if it is not known */
    public record Named(UUID organisation, @Nullable ChainLink link) {}
}
