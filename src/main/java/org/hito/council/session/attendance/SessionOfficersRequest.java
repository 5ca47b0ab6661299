package org.hito.council.session.attendance;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The officers of a session, by user name. An omitted office stays unchanged.
 *
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentOfficers")
record SessionOfficersRequest(
        @Nullable String chair,
        @Nullable String secretary,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
