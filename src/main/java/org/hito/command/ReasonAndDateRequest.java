package org.hito.command;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request body of a command that needs a reason and may have an end date.
 *
 * @param until the date on which the action ends automatically, if it has one
 * @param others unknown keys
 */
@Schema(name = "SentAct")
public record ReasonAndDateRequest(
        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String grounds,

        @Schema(format = "date") @Nullable String until,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    public static ReasonAndDateRequest of(@Nullable String grounds, @Nullable String until) {
        return new ReasonAndDateRequest(grounds, until, null);
    }
}
