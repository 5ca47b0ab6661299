package org.hito.identity;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lists and fills the vacant council seats and team positions that can be given to a new user account. Implemented by
 * the modules that own councils and teams.
 */
public interface SeatsToFill {

    /**
     * @param body the body or initiative that the seat belongs to
     * @param position the message key of the position
     * @param needs the role that the holder gets with the seat, or null
     */
    record VacantSeat(
            UUID id,
            String body,
            String position,
            String institution,
            @Nullable Role needs) {}

    List<VacantSeat> vacant();

    /** Assigns the seat. Does nothing if it belongs to another module. */
    void assign(UUID seat, UUID person);

    /** Frees the seats of an invited person who will not join. */
    void vacate(UUID person);
}
