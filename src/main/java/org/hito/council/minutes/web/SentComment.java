package org.hito.council.minutes.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a member says about a point of a draft.
 *
 * @param others keys that have no place in it
 */
record SentComment(
        @Nullable String text, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {}
