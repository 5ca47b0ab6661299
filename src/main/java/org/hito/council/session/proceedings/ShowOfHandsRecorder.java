package org.hito.council.session.proceedings;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.round.BallotContent;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.insession.SessionRounds;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.ShownHand;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records the votes of a show of hands, entered by the secretary or chair. A ballot that a member cast personally is never
 * overwritten.
 */
@Component
public class ShowOfHandsRecorder {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionRounds rounds;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final MatterHandlers matters;

    ShowOfHandsRecorder(
            SessionAccess access,
            SessionWriter writer,
            SessionRounds rounds,
            CurrentUser currentUser,
            Clock clock,
            MatterHandlers matters) {
        this.access = access;
        this.writer = writer;
        this.rounds = rounds;
        this.currentUser = currentUser;
        this.clock = clock;
        this.matters = matters;
    }

    public record Hand(UUID seat, BallotContent said) {}

    public Permission permission(PointContext context) {
        return context.parent()
                .organiser()
                .and(context.open())
                .and(context.initiativeActive())
                .unless(context.point().heard(), () -> new StateConflict("problem.point-heard"))
                .unless(context.roles().secret(), () -> new StateConflict("problem.secret-vote"))
                .and(context.roles().conductOfVote(matters));
    }

    @Transactional
    public void execute(UUID id, int number, List<Hand> hands) {
        PointContext context = access.lockContext(id).point(number);
        permission(context).require();
        record(context.session(), context.point(), hands);
    }

    /** Like {@link #execute}, for a command that has locked the session and checked the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void record(Session session, AgendaPoint point, List<Hand> hands) {
        UUID round = Objects.requireNonNull(point.round());
        Instant now = clock.instant();
        for (Hand hand : hands) {
            SessionSeat seat = at(session, hand.seat());
            permission(seat, point, rounds.lock(round)).require();
            writer.hand(session.id(), point.number(), shown(hand, now));
            rounds.showHand(round, Objects.requireNonNull(seat.person()), hand.said());
        }
    }

    /** The permission for one seat: its attendee may vote on the item and has not voted, except by an earlier show of hands. */
    public static Permission permission(SessionSeat seat, AgendaPoint point, Round round) {
        RollSeat rolled = round.roll().stream()
                .filter(it -> it.seat().equals(seat.seat()))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        boolean byHand = Objects.equals(rolled.voter(), seat.person())
                && point.hands().stream()
                        .anyMatch(it -> it.seat().equals(seat.seat()) && it.stillCounts(rolled.ballot()));
        return Permission.granted()
                .unless(!seat.present(), () -> new StateConflict("problem.seat-not-present", seat.institution()))
                .unless(!rolled.votesInRoom(), () -> new StateConflict("problem.seat-does-not-vote"))
                .unless(rolled.voted() && !byHand, () -> new StateConflict("problem.seat-has-voted"));
    }

    private ShownHand shown(Hand hand, Instant now) {
        return new ShownHand(
                hand.seat(),
                hand.said().vote(),
                hand.said().chosen().size() == 1 ? hand.said().chosen().get(0) : null,
                currentUser.person(),
                now,
                null,
                null);
    }

    private static SessionSeat at(Session session, UUID seat) {
        return session.seats().stream()
                .filter(it -> it.seat().equals(seat))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
    }
}
