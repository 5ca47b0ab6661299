package org.hito.council.session.attendance;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.hito.council.round.Ballot;
import org.hito.council.round.EndedBy;
import org.hito.council.round.PresenceQuorum;
import org.hito.council.round.Round;
import org.hito.council.rule.Outcome;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.jspecify.annotations.Nullable;

/** Checks that a correction to the attendance of a closed session is consistent with its recorded votes and its start. */
public final class AttendanceConsistencyCheck {

    private AttendanceConsistencyCheck() {}

    /** Updates who was present at the count in this copy of the round. The stored round does not change. */
    public static void recount(Round round, List<SessionSeat> seats) {
        Instant counted = Objects.requireNonNullElse(round.end().at(), round.openedAt());
        PresenceQuorum.recount(
                round,
                rolled -> seats.stream()
                        .filter(it -> it.seat().equals(rolled.seat()))
                        .flatMap(it -> it.attendancePeriods().stream())
                        .filter(it -> it.covers(counted))
                        // A person who arrived or left at the exact moment of the count stays as recorded.
                        .anyMatch(it -> rolled.attending()
                                || (rolled.isOf(it.person())
                                        && it.from().isBefore(counted)
                                        && !counted.equals(it.until()))));
    }

    /**
     * Whether the person who cast the seat's ballot was present. A secret ballot has no time, so presence during any part of
     * the vote is enough.
     */
    static boolean keepsBallot(Round round, SessionSeat seat) {
        return round.roll().stream()
                .filter(it -> it.seat().equals(seat.seat()) && it.hasCast())
                .allMatch(rolled -> seat.attendancePeriods().stream()
                        .anyMatch(it -> it.person().equals(rolled.voter()) && couldCast(it, rolled.ballot(), round)));
    }

    private static boolean couldCast(AttendancePeriod attendancePeriod, @Nullable Ballot ballot, Round round) {
        return ballot == null
                ? attendancePeriod.overlaps(
                        round.openedAt(), Objects.requireNonNullElse(round.end().at(), round.openedAt()))
                : attendancePeriod.covers(Objects.requireNonNullElse(ballot.changedAt(), ballot.castAt()));
    }

    /** The point still has, or still lacks, its quorum and its majority. Recounts this copy of the round. */
    static boolean keepsResult(Round round, List<SessionSeat> seats) {
        boolean quorum = hasQuorum(round);
        Outcome outcome = round.tally().outcome();
        List<String> chosen = round.chosen();
        recount(round, seats);
        return quorum == hasQuorum(round)
                && outcome == round.tally().outcome()
                && Objects.equals(chosen, round.chosen());
    }

    /** A vote that closed because everyone present had voted or agreed can have no non-voter in the room. Call it after the recount. */
    static boolean keepsFullTurnout(Round round) {
        EndedBy by = round.end().by();
        return by != EndedBy.ALL_PRESENT_VOTED && by != EndedBy.CONSENT || round.allPresentVoted();
    }

    private static boolean hasQuorum(Round round) {
        return PresenceQuorum.of(round) >= round.tally().quorumNeeded();
    }

    /** The quorum for starting early is everybody. */
    static boolean keepsEarlyStart(Session session, SessionSeat before, SessionSeat after) {
        Instant started = Objects.requireNonNull(session.started());
        return !session.isEarly(started) || !started.equals(before.arrived()) || started.equals(after.arrived());
    }
}
