package org.hito.council.minutes.draft;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that corrects two facts in draft minutes: whether the session was ordinary or extraordinary, and
 * whether its agenda was approved. An omitted field keeps its value.
 *
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentFormalities")
record SessionFormalitiesRequest(
        @Schema(allowableValues = {"ORDINARY", "EXTRAORDINARY"}) @Nullable
        String type,

        @Nullable Boolean agendaApproved,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
