package org.hito.creation.revision;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a council receives with a revision. It is stored as canonical JSON.
 *
 * @param steps those that take effect if the council approves
 * @param unchanged the forms of the chosen steps that stay as a council has approved them
 */
record RevisionContent(String grounds, List<Step> steps, List<String> unchanged) {

    /**
     * @param first whether no council has approved answers to this form before
     * @param before the answers in force, as this version of the form reads them
     * @param evidence the SHA-256 of each attached file, by its id
     */
    record Step(
            String form,
            String deployment,
            int formVersion,
            boolean first,
            ObjectNode before,
            ObjectNode data,
            Map<String, String> evidence) {}
}
