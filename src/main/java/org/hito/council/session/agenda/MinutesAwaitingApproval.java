package org.hito.council.session.agenda;

import java.util.List;
import java.util.UUID;
import org.hito.platform.Permission;

/** Supplies the minutes that a body can approve as the first item of a session. Implemented by the minutes package. */
public interface MinutesAwaitingApproval {

    /**
     * Unapproved minutes that are on no agenda.
     *
     * @param title the title that the agenda item would have
     * @param shared members were asked for comments, so they expect to approve them
     */
    record Draft(UUID minutes, String title, boolean shared) {}

    /** The oldest first. */
    List<Draft> of(UUID body);

    /**
     * Submits an approval matter for each id that belongs to minutes.
     *
     * @param ids the intended agenda
     * @return the same ids, with the new matters in place of the minutes
     */
    List<UUID> submitApprovals(UUID body, UUID secretary, List<UUID> ids);

    /** Permission to vote on the matter now. For minutes, their comments must be settled; for any other matter it is granted. */
    Permission vote(UUID item);
}
