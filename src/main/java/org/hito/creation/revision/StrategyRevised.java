package org.hito.creation.revision;

import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/**
 * Event: the council has approved a revision. Published in the transaction of the decision.
 *
 * @param before the answers that were in force, by form
 * @param after those that are in force now, for the same forms
 */
public record StrategyRevised(
        UUID initiative, UUID revision, Map<String, ObjectNode> before, Map<String, ObjectNode> after) {}
