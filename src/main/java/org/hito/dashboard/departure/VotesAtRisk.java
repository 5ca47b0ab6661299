package org.hito.dashboard.departure;

import java.util.List;
import java.util.function.Predicate;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RemainingVotes;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Tally;
import org.hito.dashboard.departure.DepartureImpact.VoteAtRisk;
import org.springframework.stereotype.Component;

/**
 * Finds the open votes that would lose a voter if an institution left the initiative, in addition to the seats that already
 * cannot vote.
 */
@Component
class VotesAtRisk {

    private final ItemTitles titles;

    VotesAtRisk(ItemTitles titles) {
        this.titles = titles;
    }

    /** @param leaving tests whether a name is that of the departing institution */
    List<VoteAtRisk> of(List<Round> open, Predicate<String> leaving) {
        return open.stream()
                .map(it -> vote(it, leaving))
                .filter(it -> it.silent() > 0)
                .toList();
    }

    private VoteAtRisk vote(Round round, Predicate<String> leaving) {
        Predicate<RollSeat> awaited = RollSeat::awaited;
        Predicate<RollSeat> leaves = it -> leaving.test(it.institution());
        Tally tally = RemainingVotes.atMost(round, awaited.and(leaves.negate()));
        return new VoteAtRisk(
                round.id(),
                titles.say(round.item().title()),
                round.deadline(),
                (int) round.roll().stream().filter(awaited.and(leaves)).count(),
                tally.quorumNeeded(),
                tally.cast(),
                !tally.quorum());
    }
}
