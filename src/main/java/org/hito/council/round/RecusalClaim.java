package org.hito.council.round;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member's claim that another seat has a conflict of interest, with the ruling on it.
 *
 * @param ruling null until there is one
 */
public record RecusalClaim(
        UUID id,
        UUID claimedBy,
        String grounds,
        Instant at,
        @Nullable Ruling ruling) {

    public record Ruling(boolean upheld, UUID by, String reasons, Instant at) {}

    public RecusalClaim ruled(Ruling made) {
        return new RecusalClaim(id, claimedBy, grounds, at, made);
    }

    public boolean open() {
        return ruling == null;
    }
}
