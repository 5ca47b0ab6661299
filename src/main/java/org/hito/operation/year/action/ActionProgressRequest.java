package org.hito.operation.year.action;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request that reports progress on an action of an initiative's annual plan.
 *
 * @param progress in per cent
 * @param note one line on what happened; if omitted, the previous note stays
 * @param end a new last day; if omitted, it stays
 * @param following whether dependent actions move by the same working days; false if omitted
 * @param grounds why the end moves; required if it does
 * @param others unknown keys
 */
@Schema(name = "SentProgress")
public record ActionProgressRequest(
        @Nullable Integer progress,
        @Nullable String note,
        @Schema(format = "date") @Nullable String end,
        @Nullable Boolean following,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
