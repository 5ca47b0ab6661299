package org.hito.identity;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Looks up a person's seats (memberships) on councils and committees. Implemented by the council module. */
public interface SeatsOfPerson {

    /**
     * @param position e.g. {@code CHAIR}, {@code MEMBER}; {@code SUBSTITUTE} for a person who votes instead of a holder and
     *     never chairs
     * @param kind kind of body, e.g. {@code PROMOTER_COUNCIL}
     */
    record HeldSeat(UUID seat, UUID body, String bodyName, String kind, String position) {}

    /** The seats held today, even if the request has an as-of date, because permissions depend on them. */
    List<HeldSeat> seatsOf(UUID person);

    /** The seats held on the as-of date, for display. */
    List<HeldSeat> seatsAsOf(UUID person);

    /** The same for several people. People without a seat are omitted. */
    Map<UUID, List<HeldSeat>> seatsAsOf(Collection<UUID> people);
}
