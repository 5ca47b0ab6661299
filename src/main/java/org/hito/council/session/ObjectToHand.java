package org.hito.council.session;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A member says that a hand was written down wrongly, until the point is counted. The own ballot sets it right at once. */
@Component
public class ObjectToHand {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    ObjectToHand(
            SessionAccess access, SessionWriter writer, SessionTrail trail, CurrentActor currentActor, Clock clock) {
        this.access = access;
        this.writer = writer;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** Of whoever holds the seat or stands in for it. */
    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        Optional<UUID> seat = session.seatFor(standing.person()).map(SessionSeat::seat);
        return Permission.granted()
                .unless(seat.isEmpty(), () -> new NotAllowed("problem.not-your-seat"))
                .unless(
                        session.status() != SessionStatus.OPEN,
                        () -> new StateMoved("problem.session-is." + session.status()))
                .unless(!point.open(), () -> new StateMoved("problem.point-is." + point.status()))
                .unless(
                        point.hands().stream().map(ShownHand::seat).noneMatch(it -> seat.equals(Optional.of(it))),
                        () -> new StateMoved("problem.no-hand"));
    }

    @Transactional
    public void execute(UUID id, int number, String objection) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        permission(session, point, access.standing(session)).require();
        SessionSeat seat = session.seatFor(currentActor.person()).orElseThrow();
        writer.objected(id, number, seat.seat(), objection, clock.instant());
        trail.objected(session, point, seat, objection);
    }
}
