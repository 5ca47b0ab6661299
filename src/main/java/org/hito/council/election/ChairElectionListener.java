package org.hito.council.election;

import org.hito.council.body.ElectedChairTerms;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.round.roll.ChairCandidates;
import org.hito.council.rule.ChoiceCount;
import org.hito.platform.CommunityCalendar;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Makes the winner of a chair election the council's chair, from the date that the election names. That date is never
 * before the day after the decision, so the chair who opened a session also closes it.
 */
@Component
class ChairElectionListener {

    private final RoundList rounds;
    private final ElectedChairTerms electedChairTerms;
    private final CommunityCalendar calendar;
    private final ChairCandidates candidates;

    ChairElectionListener(
            RoundList rounds,
            ElectedChairTerms electedChairTerms,
            CommunityCalendar calendar,
            ChairCandidates candidates) {
        this.rounds = rounds;
        this.electedChairTerms = electedChairTerms;
        this.calendar = calendar;
        this.candidates = candidates;
    }

    @EventListener
    void on(RoundClosed event) {
        Round round = rounds.get(event.round());
        ChoiceCount count = round.choice();
        if (count != null) {
            count.chair(calendar.today()).ifPresent(it -> candidates
                    .seatOf(round.item(), it.candidate())
                    .ifPresent(seat -> electedChairTerms.execute(seat, it.from(), round.id())));
        }
    }
}
