package org.hito.workflow.migration;

import java.util.Set;
import java.util.UUID;

/**
 * A process instance that belongs to an initiative.
 *
 * @param latest the newest definition of its process
 */
record RunningInstance(
        String id,
        String root,
        UUID initiative,
        String businessKey,
        String process,
        String definition,
        String latest,
        boolean suspended) {

    /** Votes and consultations finish on the model that they started with. */
    static final Set<String> VOTES = Set.of("council-approval", "council-session", "advisory-opinion");

    boolean isVote() {
        return VOTES.contains(process);
    }
}
