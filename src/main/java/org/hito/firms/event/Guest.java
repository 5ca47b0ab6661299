package org.hito.firms.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A firm that was invited to a firm event or attended it.
 *
 * @param who who attends for the firm, as it wrote
 * @param wish what it seeks or offers there
 * @param came null until attendance is recorded
 * @param markedAt the time of the check-in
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
    public GuestStatus standing() {
        if (came != null) {
            return came ? GuestStatus.CAME : GuestStatus.STAYED_AWAY;
        }
        return answer == null
                ? GuestStatus.INVITED
                : answer == GuestAnswer.YES ? GuestStatus.COMING : GuestStatus.NOT_COMING;
    }

    public boolean wasThere() {
        return Boolean.TRUE.equals(came);
    }
}
