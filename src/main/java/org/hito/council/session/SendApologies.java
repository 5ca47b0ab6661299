package org.hito.council.session;

import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The holder of a seat says that they cannot come, or that they can after all. Whoever keeps the session reads it beforehand. */
@Component
public class SendApologies {

    private final SessionAccess access;
    private final SessionTrail trail;
    private final Attendants attendants;
    private final Bodies bodies;

    SendApologies(SessionAccess access, SessionTrail trail, Attendants attendants, Bodies bodies) {
        this.access = access;
        this.trail = trail;
        this.attendants = attendants;
        this.bodies = bodies;
    }

    /** Until it begins. */
    public Permission permission(Session session, SessionStanding standing) {
        return Permission.granted()
                .unless(seat(session, standing.person()) == null, () -> new NotAllowed("problem.not-your-seat"))
                .unless(
                        session.status() != SessionStatus.CONVENED,
                        () -> new StateMoved("problem.session-is." + session.status()));
    }

    /** @param comes takes earlier apologies back */
    @Transactional
    public void execute(UUID id, boolean comes, @Nullable String grounds) {
        Session session = access.lock(id);
        SessionStanding standing = access.standing(session);
        permission(session, standing).require();
        Seat seat = seat(session, standing.person());
        if (seat == null) {
            return;
        }
        if (comes) {
            attendants.takeBack(id, seat.id());
        } else {
            attendants.excuse(id, new Apology(seat.id(), standing.person(), grounds));
        }
        trail.apologies(session, seat, comes, grounds);
    }

    private @Nullable Seat seat(Session session, UUID person) {
        return bodies.seats(session.body()).stream()
                .filter(it -> it.heldBy(person))
                .findFirst()
                .orElse(null);
    }
}
