package org.hito.assurance.finding;

import org.hito.platform.NotFound;

/**
 * Thrown when a previous owner opens a finding that was reassigned. They already know that it exists, so this is not logged
 * as a rejection.
 */
class ReassignedFindingNotFound extends NotFound {

    ReassignedFindingNotFound() {
        super("problem.finding-handed-on");
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }
}
