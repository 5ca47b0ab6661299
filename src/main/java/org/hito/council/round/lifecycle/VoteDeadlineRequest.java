package org.hito.council.round.lifecycle;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that sets when a written vote closes.
 *
 * @param date the day
 * @param time in 24-hour format, in the community's time zone; the end of the day if omitted
 * @param grounds why it moves; optional
 * @param others unknown keys
 */
@Schema(name = "SentDeadline")
public record VoteDeadlineRequest(
        @Nullable String date,
        @Nullable String time,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
