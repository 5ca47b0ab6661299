package org.hito.council.minutes.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where the minutes are to tell a point.
 *
 * @param place from 1
 * @param others keys that have no place in it
 */
record SentPlace(
        @Nullable Integer place,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {}
