package org.hito.firms.service;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that asks the council to allow a repeated free service.
 *
 * @param firm the firm's id
 * @param others unknown JSON keys
 */
@Schema(name = "SentOverride")
record ServiceOverrideRequest(
        @Nullable String firm,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    static final int LONGEST_ID = 100;

    /** Replaces an invalid id, so that nothing matches. */
    static final UUID NOBODY = new UUID(0, 0);
}
