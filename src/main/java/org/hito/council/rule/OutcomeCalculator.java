package org.hito.council.rule;

import java.util.EnumSet;
import java.util.Set;

/** Computes the outcome of a ballot count under a voting rule, and whether the missing ballots could change it. */
final class OutcomeCalculator {

    private static final Set<Vote> APPROVALS = EnumSet.of(Vote.APPROVE);
    private static final Set<Vote> ANY_APPROVAL = EnumSet.of(Vote.APPROVE, Vote.APPROVE_WITH_CONDITIONS);
    private static final Set<Vote> REJECTIONS = EnumSet.of(Vote.REJECT);

    private final CouncilRule rule;
    private final VoteCall voteCall;

    OutcomeCalculator(CouncilRule rule, VoteCall voteCall) {
        this.rule = rule;
        this.voteCall = voteCall;
    }

    boolean quorum(BallotCount ballotCount) {
        return rule.hasQuorum(heads(ballotCount), ballotCount.seats(), voteCall);
    }

    /** The number that is compared with the quorum. */
    int heads(BallotCount ballotCount) {
        return byPresence() ? ballotCount.present() : ballotCount.cast();
    }

    boolean byPresence() {
        return voteCall.inSession() && rule.quorumBy() == QuorumBy.PRESENCE;
    }

    boolean quorumPossible(BallotCount ballotCount) {
        return rule.hasQuorum(ballotCount.seats(), ballotCount.seats(), voteCall);
    }

    /** Returns the first outcome that applies; the caller checks the quorum. */
    Outcome outcome(BallotCount ballotCount) {
        if (approved(ballotCount, APPROVALS)) {
            return Outcome.APPROVED;
        }
        if (approved(ballotCount, ANY_APPROVAL)) {
            return Outcome.APPROVED_WITH_CONDITIONS;
        }
        return carried(ballotCount, REJECTIONS) ? Outcome.REJECTED : Outcome.RETURNED;
    }

    private boolean approved(BallotCount ballotCount, Set<Vote> votes) {
        Integer most = rule.maximumRejections();
        return (most == null || ballotCount.of(Vote.REJECT) <= most)
                && ballotCount.ofAny(votes) >= rule.minimumApprovals()
                && carried(ballotCount, votes);
    }

    private boolean carried(BallotCount ballotCount, Set<Vote> votes) {
        int inFavour = ballotCount.ofAny(votes);
        int base = base(ballotCount);
        return rule.threshold().isMetBy(inFavour, base)
                || (rule.tieBreakByChair()
                        && ballotCount.chairVotedOneOf(votes)
                        && rule.threshold().isTiedBy(inFavour, base));
    }

    private int base(BallotCount ballotCount) {
        return switch (rule.thresholdOf()) {
            case SEATS -> ballotCount.seats();
            case PRESENT -> ballotCount.present();
            case CAST -> ballotCount.valid();
        };
    }

    /**
     * One scenario suffices: all missing ballots go to the outcome. Such a ballot helps its outcome most, and most hinders
     * the outcomes checked before it. Only a return has a second scenario: just enough rejections to block an approval, and
     * the rest for returning.
     */
    boolean isPossible(BallotCount ballotCount, Outcome outcome) {
        if (ballotCount.seats() == 0 || !quorumPossible(ballotCount)) {
            return false;
        }
        int missing = ballotCount.uncast();
        if (outcome(ballotCount.plus(missing, outcome.vote())) == outcome) {
            return true;
        }
        Integer most = rule.maximumRejections();
        if (outcome != Outcome.RETURNED || most == null) {
            return false;
        }
        int rejections = most + 1 - ballotCount.of(Vote.REJECT);
        return rejections > 0
                && rejections <= missing
                && outcome(ballotCount.plus(rejections, Vote.REJECT).plus(missing - rejections, Vote.RETURN))
                        == outcome;
    }

    boolean isSettled(BallotCount ballotCount) {
        if (!quorum(ballotCount)) {
            return false;
        }
        int possible = 0;
        for (Outcome outcome : Outcome.values()) {
            possible += isPossible(ballotCount, outcome) ? 1 : 0;
        }
        return possible == 1;
    }

    /** Whether this many more ballots make the outcome certain, whichever seats cast them. */
    boolean isSettledBy(int ballots, Vote vote, BallotCount ballotCount, Outcome outcome) {
        boolean withChair = ballots > 0 && ballotCount.chairUncast();
        boolean withoutChair = !ballotCount.chairUncast() || ballots < ballotCount.uncast();
        return (!withChair || isSettledFor(ballotCount.plus(ballots, vote, true), outcome))
                && (!withoutChair || isSettledFor(ballotCount.plus(ballots, vote, false), outcome));
    }

    private boolean isSettledFor(BallotCount ballotCount, Outcome outcome) {
        return isSettled(ballotCount) && isPossible(ballotCount, outcome);
    }
}
