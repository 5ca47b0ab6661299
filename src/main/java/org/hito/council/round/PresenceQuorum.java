package org.hito.council.round;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.Tally;
import org.hito.council.rule.VoteCall;

/**
 * Counts the seats that are present, in person or online, while a session votes. An agenda item is decided only if both the
 * ballots and the seats present reach the quorum. Ballots of members who left still count as long as both do.
 */
public final class PresenceQuorum {

    private PresenceQuorum() {}

    /** Counts the seats that may vote and are present; in a written vote, those that voted. */
    public static int of(Round round) {
        return round.call().inSession()
                ? countPresent(round.roll())
                : round.tally().present();
    }

    /** Replaces who is present in this copy of the round, for a corrected attendance. Nothing is stored. */
    public static void recount(Round round, Predicate<RollSeat> present) {
        round.roll().forEach(seat -> round.replaceSeat(seat.attending(present.test(seat))));
    }

    /** Returns the tally unchanged, or undecided if it has a quorum but too few seats are present. */
    static Tally requirePresence(Tally tally, VoteCall voteCall, Collection<RollSeat> roll) {
        int presentCount = countPresent(roll);
        if (!voteCall.inSession() || !tally.quorum() || presentCount >= tally.quorumNeeded()) {
            return tally;
        }
        return new Tally(
                tally.seats(),
                presentCount,
                tally.cast(),
                tally.valid(),
                tally.votes(),
                tally.quorumNeeded(),
                tally.byPresence(),
                false,
                tally.quorumPossible(),
                null,
                false,
                tally.prospects(),
                List.of(RuleMessage.of("council.tally.quorum.absent", tally.quorumNeeded() - presentCount)));
    }

    private static int countPresent(Collection<RollSeat> roll) {
        return (int) roll.stream().filter(RollSeat::votesInRoom).count();
    }
}
