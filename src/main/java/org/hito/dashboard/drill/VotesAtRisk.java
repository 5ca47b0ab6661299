package org.hito.dashboard.drill;

import java.util.List;
import java.util.function.Predicate;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.VotesLeft;
import org.hito.council.rule.Tally;
import org.hito.dashboard.drill.Drill.VoteAtRisk;
import org.springframework.stereotype.Component;

/** Open votes that would miss a seat, beside those that fell silent before. */
@Component
class VotesAtRisk {

    private final ItemTitles titles;

    VotesAtRisk(ItemTitles titles) {
        this.titles = titles;
    }

    /** @param leaving tells an institution by its name */
    List<VoteAtRisk> of(List<Round> open, Predicate<String> leaving) {
        return open.stream()
                .map(it -> vote(it, leaving))
                .filter(it -> it.silent() > 0)
                .toList();
    }

    private VoteAtRisk vote(Round round, Predicate<String> leaving) {
        Predicate<RollSeat> awaited = RollSeat::awaited;
        Predicate<RollSeat> leaves = it -> leaving.test(it.institution());
        Tally tally = VotesLeft.atMost(round, awaited.and(leaves.negate()));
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
