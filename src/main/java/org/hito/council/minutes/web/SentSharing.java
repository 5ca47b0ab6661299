package org.hito.council.minutes.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Until when members comment on a draft.
 *
 * @param until the last day
 * @param others keys that have no place in it
 */
record SentSharing(
        @Schema(format = "date") @Nullable String until,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {}
