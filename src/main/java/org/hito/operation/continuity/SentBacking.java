package org.hito.operation.continuity;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * What backs an initiative, as it is sent.
 *
 * @param kind POLICY, PLAN or GOVERNMENT
 * @param ends its last day
 * @param others keys that have no place in it
 */
public record SentBacking(
        @Nullable String kind,
        @Nullable String name,
        @Schema(format = "date") @Nullable String ends,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
