package org.hito.council.session.attendance;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The request body of two commands on a council session: inviting a guest, and sending a member's apologies for
 * absence.
 *
 * @param name the guest's name and role
 * @param comes true withdraws earlier apologies
 * @param grounds optional reasons for the apologies
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentAttendance")
public record GuestOrApologyRequest(
        @Nullable String name,
        @Nullable Boolean comes,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
