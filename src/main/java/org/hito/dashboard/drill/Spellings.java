package org.hito.dashboard.drill;

import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Seat;
import org.hito.initiative.KnownFirms;
import org.hito.organisation.register.ClusterActor;
import org.jspecify.annotations.Nullable;

/**
 * Seats, contributions and projects name an institution in words; this tells which words mean the same one.
 *
 * @param firms of the cluster, by all names that they had
 * @param today names of all actors by the plain spelling of each earlier one
 */
record Spellings(KnownFirms firms, Map<String, String> today) {

    /** The same for all names of an institution. */
    String key(String name) {
        return firms.named(name)
                .map(UUID::toString)
                .orElseGet(() -> firms.key(today.getOrDefault(ClusterActor.normalised(name), name)));
    }

    /** The seat of a firm stays its own when the firm is called otherwise. */
    String key(Seat seat) {
        @Nullable UUID firm = seat.firm() == null ? null : firms.byId().get(seat.firm());
        return firm == null ? key(seat.institution()) : firm.toString();
    }
}
