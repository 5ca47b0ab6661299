package org.hito.council.round;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.rule.Dependence;
import org.hito.council.rule.RuleMessage;

/**
 * The counted votes of an ended round that their members dispute. It changes no result.
 *
 * @param votes how many
 */
public record Dispute(int votes, Dependence dependence) {

    /** Empty while the round is open, and if no counted vote is disputed. */
    public static Optional<Dispute> of(Round round) {
        Set<UUID> seats = round.objections().stream()
                .filter(Objection::standing)
                .map(Objection::seat)
                .collect(Collectors.toSet());
        return round.open() || seats.isEmpty()
                ? Optional.empty()
                : Optional.of(new Dispute(seats.size(), round.dependenceOn(it -> seats.contains(it.seat()))));
    }

    /** Whether the chair must bring the matter before the council. */
    public boolean decisive() {
        return dependence != Dependence.NONE;
    }

    public RuleMessage sentence() {
        return RuleMessage.of("council.dispute." + dependence, votes);
    }
}
