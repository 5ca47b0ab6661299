package org.hito.council.session;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Somebody in the room, or connected, for a seat.
 *
 * @param until null for whoever stayed to the end
 * @param represents the holder for whom a substitute attended; otherwise null, as in sessions of earlier releases
 */
public record Stay(AttendanceMode mode, UUID person, Instant from, @Nullable Instant until, @Nullable UUID represents) {

    public Stay(AttendanceMode mode, UUID person, Instant from, @Nullable Instant until) {
        this(mode, person, from, until, null);
    }

    Stay over(Instant at) {
        return until == null ? new Stay(mode, person, from, at, represents) : this;
    }

    public boolean covers(Instant at) {
        return overlaps(at, at);
    }

    public boolean overlaps(Instant start, Instant end) {
        return !from.isAfter(end) && (until == null || !until.isBefore(start));
    }
}
