package org.hito.council.round;

import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Position;

/** Who rules on a claim: the chair or, where the chair claims or is concerned, the next seat in order that does neither. */
final class Rulers {

    private Rulers() {}

    static Optional<UUID> on(Round round, RollSeat concerned, UUID claimant) {
        return round.roll().stream()
                .filter(RollSeat::mayVote)
                .filter(seat -> !seat.seat().equals(concerned.seat()) && !seat.isOf(claimant))
                .min(Comparator.comparing((RollSeat seat) -> seat.position() != Position.CHAIR)
                        .thenComparing(RollSeat::ordinal))
                .map(RollSeat::holder);
    }
}
