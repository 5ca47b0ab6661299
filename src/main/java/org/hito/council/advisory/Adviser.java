package org.hito.council.advisory;

import java.time.Instant;
import java.util.UUID;
import org.hito.council.body.FirmPost;
import org.jspecify.annotations.Nullable;

/**
 * A member of an advisory council who was asked for an opinion, with the seat that they held on that day.
 *
 * @param given null until the adviser has answered
 */
public record Adviser(
        UUID seat,
        int ordinal,
        UUID person,
        String institution,
        @Nullable FirmPost post,
        @Nullable Answer given) {

    /** A personal opinion with its reason. */
    public record Answer(Opinion opinion, String grounds, Instant at) {}
}
