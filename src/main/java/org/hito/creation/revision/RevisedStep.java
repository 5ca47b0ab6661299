package org.hito.creation.revision;

import java.time.Instant;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answers to a form that an approved revision has put in force.
 *
 * @param deployment holds the version of the form that was filled in
 */
public record RevisedStep(
        String form,
        String deployment,
        ObjectNode data,
        Instant approvedAt,
        boolean withConditions,
        StrategyRevision revision) {}
