package org.hito.council.minutes.writtenvote;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * Who acts as secretary for the minutes of a written vote.
 *
 * @param secretary a username that the chair may give; the default is the initiative's secretary
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentMinutesVote")
public record WrittenVoteMinutesRequest(
        @Nullable String secretary,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
