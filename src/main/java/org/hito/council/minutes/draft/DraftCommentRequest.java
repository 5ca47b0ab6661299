package org.hito.council.minutes.draft;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body with a council member's comment on an agenda item in draft minutes.
 *
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentComment")
public record DraftCommentRequest(
        @Nullable String text,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {}
