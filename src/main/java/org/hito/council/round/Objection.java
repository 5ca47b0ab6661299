package org.hito.council.round;

import java.time.Instant;
import java.util.UUID;

/**
 * A member's objection to a vote that somebody else recorded for her. It is never changed or removed.
 *
 * @param late it was made after the round had ended
 * @param standing the vote that it disputes is still counted
 */
public record Objection(UUID seat, UUID person, String grounds, Instant at, boolean late, boolean standing) {

    /** SQL for {@link #standing} of the row {@code o}. Only recording another vote answers an objection to a hand. */
    public static final String STANDING = """
            (o.late OR EXISTS (SELECT 1 FROM council_ballot kept WHERE kept.round = o.round AND kept.seat = o.seat
              AND kept.way = 'HAND' AND kept.withdrawn_at IS NULL AND concat(kept.vote, kept.chosen) = o.hand))
            """;
}
