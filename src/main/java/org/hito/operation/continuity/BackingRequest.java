package org.hito.operation.continuity;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request to add a backing: a policy, plan or government that supports an initiative.
 *
 * @param kind POLICY, PLAN or GOVERNMENT
 * @param ends its last day
 * @param others unknown keys
 */
@Schema(name = "SentBacking")
public record BackingRequest(
        @Nullable String kind,
        @Nullable String name,
        @Schema(format = "date") @Nullable String ends,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
