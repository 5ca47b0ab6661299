package org.hito.workflow.task.answer;

import java.time.Instant;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * An answer that was replaced with another value, as it is stored. {@link AnswerDifferences} puts it into words.
 *
 * @param deployment holds the version of the form that asked for it
 * @param before a JSON null if it was empty, and likewise {@code after}
 * @param author who gave the new value
 */
public record ReplacedAnswer(
        String deployment, String form, String key, JsonNode before, JsonNode after, UUID author, Instant at) {}
