package org.hito.assurance.finding;

import org.hito.platform.problem.NotFound;

/**
 * Thrown when a user opens an auditor's finding that has been reassigned from them to somebody else. They already know
 * that it exists, so this is not logged as a denied request.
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
