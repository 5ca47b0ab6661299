package org.hito.firms.question;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * Whom a team asks what it needs.
 *
 * @param firm its id
 * @param others keys that have no place in it
 */
public record SentFirm(
        @Nullable String firm, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
