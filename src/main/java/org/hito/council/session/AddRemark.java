package org.hito.council.session;

import java.time.Clock;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Whoever takes part wants something on the record while the session lasts. */
@Component
public class AddRemark {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    AddRemark(SessionAccess access, SessionWriter writer, SessionTrail trail, CurrentActor currentActor, Clock clock) {
        this.access = access;
        this.writer = writer;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** Of whoever runs it or sits there. */
    public Permission permission(Session session, SessionStanding standing) {
        boolean sits = session.seats().stream()
                .anyMatch(it -> it.present() && standing.person().equals(it.person()));
        return Permission.granted()
                .unless(!sits && !standing.runs(), () -> new NotAllowed("problem.not-at-the-session"))
                .unless(
                        session.status() != SessionStatus.OPEN,
                        () -> new StateMoved("problem.session-is." + session.status()));
    }

    @Transactional
    public void execute(UUID id, String text) {
        Session session = access.lock(id);
        permission(session, access.standing(session)).require();
        SessionRemark remark = new SessionRemark(currentActor.person(), clock.instant(), text);
        writer.remark(id, remark);
        trail.remarked(session, remark);
    }
}
