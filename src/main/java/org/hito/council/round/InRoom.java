package org.hito.council.round;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.hito.council.rule.Call;
import org.hito.council.rule.Reason;
import org.hito.council.rule.Tally;

/**
 * Who is in the room, or connected, while a session votes. A point is decided only while they are as many as the quorum of the
 * rule, which is asked besides; ballots of those who left count as long as both hold.
 */
public final class InRoom {

    private InRoom() {}

    /** Seats that may vote and are there; in a written vote, those that voted. */
    public static int of(Round round) {
        return round.call().inSession() ? there(round.roll()) : round.tally().present();
    }

    /** Replaces who is present in this copy of the round, for a corrected attendance. Nothing is stored. */
    public static void recount(Round round, Predicate<RollSeat> present) {
        round.roll().forEach(seat -> round.put(seat.attending(present.test(seat))));
    }

    /** The count as it is, or undecided where a quorum of the rule stands against a room that is too empty. */
    static Tally asked(Tally tally, Call call, Collection<RollSeat> roll) {
        int there = there(roll);
        if (!call.inSession() || !tally.quorum() || there >= tally.quorumNeeded()) {
            return tally;
        }
        return new Tally(
                tally.seats(),
                there,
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
                List.of(Reason.of("council.tally.quorum.absent", tally.quorumNeeded() - there)));
    }

    private static int there(Collection<RollSeat> roll) {
        return (int) roll.stream().filter(RollSeat::votesInRoom).count();
    }
}
