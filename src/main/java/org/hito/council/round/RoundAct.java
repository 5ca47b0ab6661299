package org.hito.council.round;

import java.util.Set;
import java.util.UUID;
import org.hito.platform.Permission;

/**
 * Something that a person does about a round. The class that does it also says who may do it now; what page and interface offer
 * and what is refused both ask that class.
 */
public interface RoundAct {

    /** As the interface lists it among what one may do. */
    String name();

    Permission permission(Round round, RoundStanding reader);

    /** Seats or claims to which it may be done, for an act that is done to one of them. */
    default Set<UUID> on(Round round, RoundStanding reader) {
        return Set.of();
    }
}
