package org.hito.council.round.recusal;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that declares or claims a conflict of interest.
 *
 * @param seat the seat of another member who is claimed to have it; if omitted, the user declares their own
 * @param others unknown keys
 */
@Schema(name = "SentRecusal")
public record RecusalRequest(
        @Nullable String grounds,
        @Nullable String seat,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
