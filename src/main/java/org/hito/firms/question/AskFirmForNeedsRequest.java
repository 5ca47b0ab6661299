package org.hito.firms.question;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that names the firm to ask for its needs.
 *
 * @param firm its id
 * @param others unknown JSON keys
 */
@Schema(name = "SentFirm")
record AskFirmForNeedsRequest(
        @Nullable String firm,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {}
