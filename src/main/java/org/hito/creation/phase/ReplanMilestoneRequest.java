package org.hito.creation.phase;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The request body that changes the planned date of a milestone.
 *
 * @param following whether later milestones move by the same working days; false by default
 * @param others unknown keys
 */
@Schema(name = "SentPlan")
public record ReplanMilestoneRequest(
        @Schema(requiredMode = RequiredMode.REQUIRED, implementation = Phase.class) @Nullable
        String phase,

        @Schema(requiredMode = RequiredMode.REQUIRED, format = "date") @Nullable
        String planned,

        @Nullable String grounds,
        @Nullable Boolean following,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
