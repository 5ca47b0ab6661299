package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Somebody named organisations that are to take part in an initiative; whether firms do is for the rules of the region. */
public record ActorsJoin(UUID initiative, List<Named> actors) {

    /** @param link null where nobody told it */
    public record Named(UUID organisation, @Nullable ChainLink link) {}
}
