package org.hito.operation.year;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * How an action is doing, as it is sent.
 *
 * @param progress in per cent
 * @param note what happened, in a line; left out, what was said before stays
 * @param end another last day; left out, it stays
 * @param following whether what waits for the action moves by the same working days; not if it is left out
 * @param grounds why the end moves; if it is left out, the move succeeds with a warning
 * @param others keys that have no place in it
 */
public record SentProgress(
        @Nullable Integer progress,
        @Nullable String note,
        @Schema(format = "date") @Nullable String end,
        @Nullable Boolean following,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
