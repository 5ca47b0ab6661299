package org.hito.council.session;

import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A statement for the record, or the note of a corrected attendance.
 *
 * @param by who typed it
 * @param text the statement, or the reasons for the correction
 * @param member for whom it was typed, or whose attendance was corrected; null for a person's own statement
 * @param correction the corrected attendance; null for a statement
 */
public record SessionRemark(
        UUID by,
        Instant at,
        String text,
        @Nullable UUID member,
        @Nullable AttendanceChoice correction) {

    /** Whose statement it is. */
    public UUID speaker() {
        return member == null || correction != null ? by : member;
    }

    public Stream<UUID> people() {
        return Stream.concat(Stream.of(by), Stream.ofNullable(member));
    }
}
