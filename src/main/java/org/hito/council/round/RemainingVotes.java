package org.hito.council.round;

import java.util.function.Predicate;
import org.hito.council.body.Position;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.SeatVoteState;
import org.hito.council.rule.Tally;
import org.hito.council.rule.TallyPolicy;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * Calculates whether an open voting round can still reach its quorum or an approval with the seats that can still vote. A
 * seat that became vacant still counts in the total from which the quorum is calculated, but casts no vote.
 */
public final class RemainingVotes {

    private static final TallyPolicy POLICY = new TallyPolicy();

    private RemainingVotes() {}

    /** The tally if exactly these seats vote; how they vote does not affect the quorum. */
    public static Tally atMost(Round round, Predicate<RollSeat> voting) {
        return POLICY.tally(
                round.rule(),
                round.call(),
                round.roll().stream()
                        .map(it -> new SeatVoteState(
                                it.position() == Position.CHAIR,
                                it.holder() != null,
                                it.recused(),
                                it.voted() || voting.test(it) ? Vote.ABSTAIN : null))
                        .toList());
    }

    /** Whether the body could still approve by this round, if all these seats did. */
    public static boolean approvable(Round round, Predicate<RollSeat> voting) {
        Outcome outcome = POLICY.tally(
                        round.rule(),
                        round.call(),
                        round.roll().stream()
                                .map(it -> voting.test(it)
                                        ? new SeatVoteState(it.position() == Position.CHAIR, true, false, Vote.APPROVE)
                                        : it.tallyInput())
                                .toList())
                .outcome();
        return outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
    }

    /** Explains why an open written vote can no longer reach a quorum; null while it still can. */
    public static @Nullable RuleMessage missing(Round round) {
        if (!round.open() || round.call().inSession() || round.tally().quorum()) {
            return null;
        }
        Tally most = atMost(round, RollSeat::awaited);
        return most.quorum() || most.seats() == 0
                ? null
                : RuleMessage.of("council.tally.quorum.lost", most.quorumNeeded(), most.cast());
    }
}
