package org.hito.council.round;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * How a claimed conflict of interest is ruled.
 *
 * @param ruling upheld, the seat leaves the round
 * @param others keys that have no place in it
 */
public record SentRuling(
        @Schema(allowableValues = {"UPHELD", "DISMISSED"}) @Nullable String ruling,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    enum Choice {
        UPHELD,
        DISMISSED
    }
}
