package org.hito.council.session;

import java.util.Set;
import java.util.UUID;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Chair or secretary have somebody come for one point who has no seat and no vote. */
@Component
public class InviteGuest {

    private final SessionAccess access;
    private final SessionTrail trail;
    private final Attendants attendants;

    InviteGuest(SessionAccess access, SessionTrail trail, Attendants attendants) {
        this.access = access;
        this.trail = trail;
        this.attendants = attendants;
    }

    /** Until the point is over: guests may turn up unannounced. */
    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        return standing.running(session, Set.of(SessionStatus.CONVENED, SessionStatus.OPEN))
                .unless(
                        point.status() != AgendaStatus.WAITING && !point.open(),
                        () -> new StateMoved("problem.point-is." + point.status()));
    }

    @Transactional
    public void execute(UUID id, int number, String name) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        permission(session, point, access.standing(session)).require();
        attendants.invite(id, number, name);
        trail.guest(session, point, name, "council.guest-invited");
    }

    @Transactional
    public void takeBack(UUID id, UUID guestId) {
        Session session = access.lock(id);
        Guest guest = attendants.guests(id).stream()
                .filter(it -> it.id().equals(guestId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.guest-not-found"));
        AgendaPoint point = session.point(guest.number());
        permission(session, point, access.standing(session)).require();
        attendants.disinvite(guest);
        trail.guest(session, point, guest.name(), "council.guest-removed");
    }
}
