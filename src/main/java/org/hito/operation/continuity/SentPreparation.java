package org.hito.operation.continuity;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * What is done so that an initiative goes on without something that backs it.
 *
 * @param others keys that have no place in it
 */
public record SentPreparation(
        @Nullable String prepared, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
