package org.hito.simulation;

import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** @param body a missing node unless the response is JSON */
record Reply(
        int status, JsonNode body, String text, @Nullable String etag) {

    /** The gaps changed by themselves, so Hito refused the submission and opened another task. */
    boolean replacedTheTask() {
        return Chamber.text(body, "/type").endsWith(":task-replaced");
    }

    boolean succeeded() {
        return status < 400;
    }

    /** The status, and the explanation of a refusal. */
    String summary() {
        String errors = body.path("errors")
                .valueStream()
                .map(it -> " " + it.path("field").asString("") + ": "
                        + it.path("message").asString(""))
                .collect(Collectors.joining());
        return succeeded()
                ? String.valueOf(status)
                : status + " " + body.path("detail").asString("") + errors;
    }
}
