package org.hito.council.question;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member's question to the director about a matter.
 *
 * @param answer null until the director has answered
 */
record MemberQuestion(
        UUID id,
        UUID item,
        UUID askedBy,
        Instant askedAt,
        String text,
        @Nullable UUID answeredBy,
        @Nullable Instant answeredAt,
        @Nullable String answer) {}
