package org.hito.council.session.agenda;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * The new arrangement of an agenda.
 *
 * @param points each point once, in the new order
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentAgenda")
public record AgendaOrderRequest(
        @Nullable List<SlotRequest> points,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    /**
     * @param number the point's number, which does not change
     * @param presenter who presents the point; omit it for nobody
     * @param minutes the planned duration; omit it for none
     * @param secret whether the vote is secret, if the body's rule allows that; omit it to leave this unchanged
     */
    @Schema(name = "SentSlot")
    public record SlotRequest(
            @Nullable Integer number,
            @Nullable String presenter,
            @Nullable Integer minutes,
            @Nullable Boolean secret) {}
}
