package org.hito.council.round;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * When a written vote closes.
 *
 * @param date the day
 * @param time in 24 hours, as the clocks of the community show it; the end of the day if it is left out
 * @param grounds why it moves; optional
 * @param others keys that the act does not take
 */
public record SentDeadline(
        @Nullable String date,
        @Nullable String time,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
