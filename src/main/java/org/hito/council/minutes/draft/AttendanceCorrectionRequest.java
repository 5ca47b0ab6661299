package org.hito.council.minutes.draft;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body that corrects, in draft minutes, how a council member attended the session.
 *
 * @param stay which of the seat's periods of attendance ({@code stays}) to correct, from 1; omit it to replace them all
 * @param mode IN_PERSON, REMOTE, SUBSTITUTE, SUBSTITUTE_REMOTE or ABSENT
 * @param arrived time of day; omit it for the start of the session
 * @param left time of day; omit it for the end of the session
 * @param replacement the user name of the attendee who acted as chair or secretary while this person was absent
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentAttendanceCorrection")
public record AttendanceCorrectionRequest(
        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String seat,

        @Nullable Integer stay,

        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String mode,

        @Nullable String arrived,
        @Nullable String left,
        @Nullable String replacement,

        @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
        String grounds,

        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
