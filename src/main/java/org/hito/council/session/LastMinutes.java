package org.hito.council.session;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.Permission;

/** Minutes that a body can approve itself, as first point of a session; implemented by the room that owns that. */
public interface LastMinutes {

    /**
     * Minutes that nobody has approved and that stand on no agenda.
     *
     * @param title as the point would be called
     * @param shared members were asked for their comments, so that they expect to approve them
     */
    record Draft(UUID minutes, String title, boolean shared) {}

    /** The oldest first. */
    List<Draft> of(UUID body);

    /**
     * Puts the question to the body for each id that is one of minutes.
     *
     * @param ids of what is to stand on an agenda
     * @return the same, with the items that ask for the approval in the place of the minutes
     */
    List<UUID> asked(UUID body, UUID secretary, List<UUID> ids);

    /** Leave for the body to vote on the item now, which those who comment on its minutes have to have ended; given for any other item. */
    Permission vote(UUID item);

    /** Of these items, the ones that ask to approve minutes. */
    Set<UUID> among(Collection<UUID> items);
}
