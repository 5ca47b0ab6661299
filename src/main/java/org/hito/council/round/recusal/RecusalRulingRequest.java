package org.hito.council.round.recusal;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that rules on a claimed conflict of interest.
 *
 * @param ruling if upheld, the seat is recused from the round
 * @param others unknown keys
 */
@Schema(name = "SentRuling")
public record RecusalRulingRequest(
        @Schema(allowableValues = {"UPHELD", "DISMISSED"}) @Nullable
        String ruling,

        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    enum Choice {
        UPHELD,
        DISMISSED
    }
}
