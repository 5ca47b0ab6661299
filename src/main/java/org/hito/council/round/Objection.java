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

    /** SQL for {@link #standing} of the row {@code o}. Recording a hand again answers the objection to it. */
    public static final String STANDING =
            """
            (o.late OR EXISTS (SELECT 1 FROM council_session_point p JOIN council_session_hand h USING (session, number)
              JOIN council_ballot kept ON kept.round = p.round AND kept.seat = h.seat
              WHERE p.round = o.round AND h.seat = o.seat AND h.objected_at = o.at AND h.objection = o.grounds
                AND kept.way = 'HAND' AND kept.withdrawn_at IS NULL))
            """;
}
