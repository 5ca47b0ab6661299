package org.hito.council.rule;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Counts a secret vote. While it is open, only the fact that a seat has voted is known. The votes themselves are known only
 * after the end, and never who cast which.
 */
public final class SecretCount {

    private static final TallyPolicy POLICY = new TallyPolicy();

    private SecretCount() {}

    /** The tally before the end: how many have voted, and whether that is a quorum. It is settled once everyone has voted. */
    public static Tally sealed(CouncilRule rule, VoteCall voteCall, Collection<SeatVoteState> roll) {
        Tally tally = POLICY.tally(rule, voteCall, roll);
        return new Tally(
                tally.seats(),
                tally.present(),
                tally.cast(),
                0,
                Map.of(),
                tally.quorumNeeded(),
                tally.byPresence(),
                tally.quorum(),
                tally.quorumPossible(),
                null,
                tally.quorum() && tally.uncast() == 0,
                List.of(),
                tally.quorumOnly("council.tally.counted-at-closing"));
    }

    /**
     * The final tally, by the same rule as any other vote; it does not matter which seat is assigned which vote.
     *
     * @param votes one for each seat that has voted
     */
    public static Tally opened(CouncilRule rule, VoteCall voteCall, Collection<SeatVoteState> roll, List<Vote> votes) {
        Iterator<Vote> next = votes.iterator();
        return POLICY.tally(
                rule.forSecretVote(),
                voteCall,
                roll.stream()
                        .map(it -> new SeatVoteState(
                                it.chair(),
                                it.filled(),
                                it.recused(),
                                it.attending(),
                                it.counts() && it.vote() != null ? next.next() : null))
                        .toList());
    }
}
