package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A submitted form.
 *
 * @param partOf see {@link TaskScopes#partOf}
 * @param element kebab form of the element whose task it was
 * @param deployment where the schema of that version is found
 */
public record FormEntry(
        UUID id,
        String task,
        String process,
        String partOf,
        String element,
        String form,
        String deployment,
        int formVersion,
        String businessKey,
        @Nullable UUID initiative,
        ObjectNode data,
        UUID author,
        Instant at) {

    /** Every string in the answers, including the ids of attached documents. */
    public List<String> strings() {
        return strings(data);
    }

    public static List<String> strings(JsonNode node) {
        return node.isString()
                ? List.of(node.stringValue())
                : node.valueStream().flatMap(it -> strings(it).stream()).toList();
    }
}
