package org.hito.council.round;

import java.util.List;
import org.springframework.stereotype.Component;

/** Takes candidates who are no longer eligible off the ballot. They do not return to it in the same round. */
@Component
class WithdrawCandidates {

    private final ChairCandidates candidates;
    private final RoundWriter writer;
    private final CouncilTrail trail;

    WithdrawCandidates(ChairCandidates candidates, RoundWriter writer, CouncilTrail trail) {
        this.candidates = candidates;
        this.writer = writer;
        this.trail = trail;
    }

    /** The caller has locked the open round. Returns whether anybody was withdrawn. */
    boolean from(Round round) {
        List<Integer> leaving = candidates.ineligible(round.item()).stream()
                .filter(it -> !round.withdrawnOptions().contains(it))
                .toList();
        if (leaving.isEmpty()) {
            return false;
        }
        round.withdrawOptions(leaving);
        writer.withdrawOptions(round);
        trail.candidatesWithdrawn(round, leaving);
        return true;
    }
}
