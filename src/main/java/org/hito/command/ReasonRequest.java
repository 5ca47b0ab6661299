package org.hito.command;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request body of a command that takes only a reason.
 *
 * @param others unknown keys
 */
@Schema(name = "SentGrounds")
public record ReasonRequest(
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {

    public static ReasonRequest of(@Nullable String grounds) {
        return new ReasonRequest(grounds, null);
    }
}
