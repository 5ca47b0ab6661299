package org.hito.council.round.recusal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.SessionPresence;
import org.jspecify.annotations.Nullable;

/**
 * Determines who rules on a recusal claim: the chair or, if the chair made the claim or is its subject, the next seat in
 * order. At a session, the presiding member acts as chair, and only people who are present can rule.
 */
final class RecusalArbiters {

    private static final Comparator<RollSeat> PRECEDENCE =
            Comparator.comparing((RollSeat seat) -> !seat.chairsToday()).thenComparing(RollSeat::ordinal);

    private RecusalArbiters() {}

    static Optional<UUID> on(RoundContext context, RollSeat concerned, UUID claimant) {
        Round round = context.round();
        SessionPresence sessionPresence = context.reader().presence(round).orElse(null);
        List<RollSeat> uninvolved = round.roll().stream()
                .filter(seat -> !seat.recused() && !seat.seat().equals(concerned.seat()) && !seat.isOf(claimant))
                .sorted(PRECEDENCE)
                .toList();
        // The chair rules even if a predecessor cast the seat's ballot.
        return uninvolved.stream()
                .flatMap(seat -> Stream.ofNullable(seat.holderToday())
                        .filter(it ->
                                sessionPresence == null ? seat.chairsToday() : it.equals(sessionPresence.chair())))
                .filter(it -> round.rights().isImpartial(it) && !it.equals(claimant) && !concerned.isOf(it))
                .findFirst()
                .or(() -> firstVoter(uninvolved.stream().filter(RollSeat::mayVote), sessionPresence));
    }

    private static Optional<UUID> firstVoter(Stream<RollSeat> seats, @Nullable SessionPresence sessionPresence) {
        if (sessionPresence == null) {
            return seats.filter(RollSeat::holderSits).findFirst().map(RollSeat::holder);
        }
        return seats.filter(RollSeat::attending)
                .flatMap(seat -> Stream.ofNullable(sessionPresence.sitting().get(seat.seat()))
                        .filter(seat::admits))
                .min(Comparator.comparing(person -> !person.equals(sessionPresence.chair())));
    }
}
