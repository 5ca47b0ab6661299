package org.hito.council.rule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.hito.council.rule.Tally.Prospect;
import org.jspecify.annotations.Nullable;

/**
 * Counts the ballots of a council vote under its voting rule, and explains in sentences which outcomes are still
 * possible. Pages, the REST API, the history and minutes show these sentences.
 */
public final class TallyPolicy {

    /** Counts the first call of a written vote. */
    public Tally tally(CouncilRule rule, Collection<SeatVoteState> roll) {
        return tally(rule, VoteCall.WRITTEN, roll);
    }

    public Tally tally(CouncilRule rule, VoteCall voteCall, Collection<SeatVoteState> roll) {
        BallotCount ballotCount = BallotCount.of(roll);
        OutcomeCalculator outcomeCalculator = new OutcomeCalculator(rule, voteCall);
        boolean quorum = outcomeCalculator.quorum(ballotCount);
        boolean quorumPossible = outcomeCalculator.quorumPossible(ballotCount);
        boolean settled = outcomeCalculator.isSettled(ballotCount);
        Outcome outcome = quorum ? outcomeCalculator.outcome(ballotCount) : null;
        List<Prospect> prospects = Arrays.stream(Outcome.values())
                .map(each -> prospect(outcomeCalculator, ballotCount, each))
                .toList();
        int quorumNeeded = rule.quorumOf(ballotCount.seats(), voteCall);
        List<RuleMessage> reasons = new ArrayList<>();
        if (ballotCount.seats() == 0) {
            reasons.add(RuleMessage.of("council.tally.no-seats"));
        } else if (!quorumPossible) {
            reasons.add(RuleMessage.of("council.tally.quorum.impossible", quorumNeeded, ballotCount.seats()));
        } else {
            reasons.add(
                    quorum(rule, voteCall, ballotCount, quorum, quorumNeeded - outcomeCalculator.heads(ballotCount)));
            reasons.addAll(possible(rule, outcome, settled, prospects));
        }
        return new Tally(
                ballotCount.seats(),
                ballotCount.present(),
                ballotCount.cast(),
                ballotCount.valid(),
                ballotCount.byVote(),
                quorumNeeded,
                outcomeCalculator.byPresence(),
                quorum,
                quorumPossible,
                outcome,
                settled,
                prospects,
                List.copyOf(reasons));
    }

    /** Compares a count with the count of the same vote without some ballots. */
    public Dependence dependence(Tally counted, Tally without) {
        if (counted.outcome() == null || counted.outcome() == without.outcome()) {
            return Dependence.NONE;
        }
        return without.quorum() ? Dependence.OUTCOME : Dependence.QUORUM;
    }

    private static Prospect prospect(OutcomeCalculator outcomeCalculator, BallotCount ballotCount, Outcome outcome) {
        if (!outcomeCalculator.isPossible(ballotCount, outcome)) {
            return new Prospect(outcome, false, 0, null);
        }
        List<Vote> ways = outcome == Outcome.RETURNED ? List.of(Vote.RETURN, Vote.REJECT) : List.of(outcome.vote());
        for (Vote by : ways) {
            for (int ballots = 0; ballots <= ballotCount.uncast(); ballots++) {
                if (outcomeCalculator.isSettledBy(ballots, by, ballotCount, outcome)) {
                    return new Prospect(outcome, true, ballots, by);
                }
            }
        }
        return new Prospect(outcome, true, 0, null);
    }

    private static RuleMessage quorum(
            CouncilRule rule, VoteCall voteCall, BallotCount ballotCount, boolean quorum, int missing) {
        if (voteCall.inSession() && rule.quorumBy() == QuorumBy.PRESENCE) {
            return quorum
                    ? RuleMessage.of("council.tally.quorum.present", ballotCount.present(), ballotCount.seats())
                    : RuleMessage.of("council.tally.quorum.absent", missing);
        }
        return quorum
                ? RuleMessage.of("council.tally.quorum.reached", ballotCount.cast(), ballotCount.seats())
                : RuleMessage.of("council.tally.quorum.missing", missing);
    }

    private static List<RuleMessage> possible(
            CouncilRule rule, @Nullable Outcome outcome, boolean settled, List<Prospect> prospects) {
        if (settled && outcome != null) {
            return List.of(RuleMessage.of("council.tally.settled." + outcome));
        }
        List<RuleMessage> reasons = new ArrayList<>();
        for (Prospect prospect : prospects) {
            reasons.add(sentence(rule, prospect));
        }
        if (outcome != null) {
            reasons.add(RuleMessage.of("council.tally.now." + outcome));
        }
        return reasons;
    }

    private static RuleMessage sentence(CouncilRule rule, Prospect prospect) {
        Outcome outcome = prospect.outcome();
        if (!prospect.possible()) {
            return RuleMessage.of("council.tally.impossible." + outcome);
        }
        if (prospect.by() == null) {
            return RuleMessage.of("council.tally.possible." + outcome);
        }
        Integer most = rule.maximumRejections();
        return prospect.by() != outcome.vote() && most != null
                ? RuleMessage.of("council.tally.blocked." + outcome, prospect.needed(), most)
                : RuleMessage.of("council.tally.needed." + outcome, prospect.needed());
    }
}
