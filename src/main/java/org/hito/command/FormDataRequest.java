package org.hito.command;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The request body with a completed form: {@code {"data":{...}}}.
 *
 * @param beside keys other than {@code data}, which are not allowed
 */
@Schema(name = FormDataRequest.SCHEMA)
public record FormDataRequest(
        @Schema(requiredMode = RequiredMode.REQUIRED, description = "The answers, by the keys of the form") @Nullable
        ObjectNode data,

        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> beside) {

    /** The permanent name of the schema in the OpenAPI document. */
    public static final String SCHEMA = "SentForm";

    public Set<String> unknown() {
        return beside == null ? Set.of() : beside.keySet();
    }
}
