package org.hito.council.decision;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that plans the review of a decision.
 *
 * @param date if omitted, the decision was reviewed and no further review is planned
 * @param others unknown JSON keys
 */
@Schema(name = "SentReview")
public record DecisionReviewRequest(
        @Nullable String grounds,
        @Schema(format = "date") @Nullable String date,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
