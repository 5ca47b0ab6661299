package org.hito.dashboard.departure;

import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Seat;
import org.hito.initiative.lookup.KnownFirms;
import org.hito.organisation.register.ClusterParticipant;
import org.jspecify.annotations.Nullable;

/**
 * Decides which names refer to the same institution. Seats, contributions and projects store that name as free text.
 *
 * @param firms the cluster's firms, by all their current and former names
 * @param today the current name of each participant, by each normalised former name
 */
record InstitutionNameMatcher(KnownFirms firms, Map<String, String> today) {

    /** Returns a key that is equal for all names of one institution. */
    String key(String name) {
        return firms.named(name)
                .map(UUID::toString)
                .orElseGet(() -> firms.key(today.getOrDefault(ClusterParticipant.normalised(name), name)));
    }

    /** A firm's seat keeps its key when the firm is renamed. */
    String key(Seat seat) {
        @Nullable UUID firm = seat.firm() == null ? null : firms.byId().get(seat.firm());
        return firm == null ? key(seat.institution()) : firm.toString();
    }
}
