package org.hito.council.minutes.draft;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The period in which members may comment on a draft.
 *
 * @param until its last day
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentSharing")
record CommentPeriodRequest(
        @Schema(format = "date") @Nullable String until,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
