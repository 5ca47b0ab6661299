package org.hito.council.session;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A period in which a person attended a session for a seat, in person or online.
 *
 * @param until null if they stayed to the end
 * @param represents the holder for whom a substitute attended; otherwise null, as in sessions of earlier releases
 * @param remoteSubstitute true for a substitute who is online; otherwise null
 */
public record AttendancePeriod(
        AttendanceMode mode,
        UUID person,
        Instant from,
        @Nullable Instant until,
        @Nullable UUID represents,
        @Nullable Boolean remoteSubstitute) {

    /** @param holder the holder of the seat */
    public static AttendancePeriod of(
            AttendanceChoice choice, UUID person, Instant from, @Nullable Instant until, @Nullable UUID holder) {
        return new AttendancePeriod(
                choice.mode(),
                person,
                from,
                until,
                choice.bySubstitute() ? holder : null,
                choice == AttendanceChoice.SUBSTITUTE_REMOTE ? Boolean.TRUE : null);
    }

    public AttendancePeriod(AttendanceMode mode, UUID person, Instant from, @Nullable Instant until) {
        this(mode, person, from, until, null, null);
    }

    AttendancePeriod over(Instant at) {
        return until == null ? new AttendancePeriod(mode, person, from, at, represents, remoteSubstitute) : this;
    }

    public boolean covers(Instant at) {
        return overlaps(at, at);
    }

    public boolean overlaps(Instant start, Instant end) {
        return !from.isAfter(end) && (until == null || !until.isBefore(start));
    }

    public boolean remote() {
        return mode == AttendanceMode.REMOTE || Boolean.TRUE.equals(remoteSubstitute);
    }

    public AttendanceChoice choice() {
        return AttendanceChoice.of(mode, remote());
    }
}
