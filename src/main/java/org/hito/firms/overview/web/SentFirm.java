package org.hito.firms.overview.web;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whom a team asks what it needs.
 *
 * @param firm its id
 * @param others keys that have no place in it
 */
record SentFirm(
        @Nullable String firm, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {}
