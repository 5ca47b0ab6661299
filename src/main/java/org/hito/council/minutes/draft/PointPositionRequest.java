package org.hito.council.minutes.draft;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The new position of a point in the minutes.
 *
 * @param place starting at 1
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentPlace")
record PointPositionRequest(
        @Nullable Integer place,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {}
