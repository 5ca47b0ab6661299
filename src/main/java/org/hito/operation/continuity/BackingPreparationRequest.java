package org.hito.operation.continuity;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request that records how an initiative will continue after a backing (a supporting policy, plan or government) ends.
 *
 * @param others unknown keys
 */
@Schema(name = "SentPreparation")
public record BackingPreparationRequest(
        @Nullable String prepared,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {}
