package org.hito.council.minutes.signing;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The text of the additional minutes that correct signed ones.
 *
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentCorrection")
public record MinutesCorrectionRequest(
        @Nullable String text,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {}
