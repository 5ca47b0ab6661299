package org.hito.council.session;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A period in which a person was the chair or the secretary of a council session.
 *
 * @param acting the person is not the body's chair, or not the secretary named in the invitation
 * @param until null while the person holds the office, and if they held it to the end
 */
public record OfficerTerm(
        Office office,
        UUID person,
        boolean acting,
        Instant from,
        @Nullable Instant until) {

    OfficerTerm endedAt(Instant at) {
        return until == null ? new OfficerTerm(office, person, acting, from, at) : this;
    }
}
