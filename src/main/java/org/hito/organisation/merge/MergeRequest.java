package org.hito.organisation.merge;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.List;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request to merge a duplicate organisation into the one in the URL.
 *
 * @param other the organisation that is merged away
 * @param take the fields whose values are taken from the other organisation, as keys of the form
 *     {@code register-actor}; values that only it has are always taken
 * @param primaryInitiative required if together they participate in two initiatives and declared no primary one
 * @param others unknown keys
 */
@Schema(name = "SentMerge")
public record MergeRequest(
        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String other,

        @Nullable List<String> take,
        @Nullable String primaryInitiative,

        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String grounds,

        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
