package org.hito.firms.encounter;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A firm that was invited to an encounter or came to it.
 *
 * @param who comes for it, in its own words
 * @param wish what it looks for or offers there
 * @param came null while nobody has said
 * @param markedAt when somebody at the door said so
 * @param unannounced whether it came without an invitation
 */
@Schema(name = "EncounterGuest")
public record Guest(
        Need.Firm firm,
        @Nullable GuestAnswer answer,
        @Nullable Instant answeredAt,
        @Nullable String who,
        @Nullable String wish,
        @Nullable Boolean came,
        @Nullable Instant markedAt,
        boolean unannounced) {

    @JsonProperty
    public GuestStanding standing() {
        if (came != null) {
            return came ? GuestStanding.CAME : GuestStanding.STAYED_AWAY;
        }
        return answer == null
                ? GuestStanding.INVITED
                : answer == GuestAnswer.YES ? GuestStanding.COMING : GuestStanding.NOT_COMING;
    }

    public boolean wasThere() {
        return Boolean.TRUE.equals(came);
    }
}
