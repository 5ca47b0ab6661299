package org.hito.council.session.convening;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The new date or venue of a session.
 *
 * @param date may be omitted if a place or a mode is given
 * @param place the room, the video link or both; omit it to keep them
 * @param mode omit it to keep it
 * @param time in the community's time zone; omit it to keep the time
 * @param grounds reasons for shorter notice than the rule requires, if the chair may shorten it
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentMove")
public record MoveSessionRequest(
        @Nullable String date,
        @Nullable String time,
        @Nullable String place,

        @Schema(allowableValues = {"IN_PERSON", "REMOTE", "MIXED"}) @Nullable
        String mode,

        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
