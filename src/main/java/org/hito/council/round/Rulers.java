package org.hito.council.round;

import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Position;

/**
 * Who rules on a claim: the chair or, if the chair claims or is concerned, the next seat in order. At a session, that
 * is whoever presides, and only people who are present can rule.
 */
final class Rulers {

    private static final Comparator<RollSeat> PRECEDENCE = Comparator.comparing(
                    (RollSeat seat) -> seat.position() != Position.CHAIR)
            .thenComparing(RollSeat::ordinal);

    private Rulers() {}

    static Optional<UUID> on(RoundContext context, RollSeat concerned, UUID claimant) {
        Stream<RollSeat> impartial = context.round().roll().stream()
                .filter(RollSeat::mayVote)
                .filter(seat -> !seat.seat().equals(concerned.seat()) && !seat.isOf(claimant))
                .sorted(PRECEDENCE);
        Room room = context.reader().room(context.round()).orElse(null);
        if (room == null) {
            return impartial.filter(RollSeat::holderSits).findFirst().map(RollSeat::holder);
        }
        return impartial
                .filter(RollSeat::attending)
                .flatMap(seat ->
                        Stream.ofNullable(room.sitting().get(seat.seat())).filter(seat::admits))
                .min(Comparator.comparing(person -> !person.equals(room.chair())));
    }
}
