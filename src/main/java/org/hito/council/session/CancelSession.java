package org.hito.council.session;

import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.round.AgendaItems;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.Notices;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * A session that has not begun is called off. What stood on its agenda waits for the next one; only written votes that were under
 * way when it was convened go on.
 */
@Component
public class CancelSession {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionToken token;
    private final SessionTrail trail;
    private final AgendaItems items;
    private final Bodies bodies;
    private final Notices notices;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final Clock clock;

    CancelSession(
            SessionAccess access,
            SessionWriter writer,
            SessionToken token,
            SessionTrail trail,
            AgendaItems items,
            Bodies bodies,
            Notices notices,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            Clock clock) {
        this.access = access;
        this.writer = writer;
        this.token = token;
        this.trail = trail;
        this.items = items;
        this.bodies = bodies;
        this.notices = notices;
        this.events = events;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    public Permission permission(Session session, SessionStanding standing) {
        return standing.running(session, Set.of(SessionStatus.CONVENED));
    }

    @Transactional
    public void execute(UUID id, String grounds) {
        Session session = access.lock(id);
        permission(session, access.standing(session)).require();
        Instant now = clock.instant();
        writer.end(id, SessionStatus.CANCELLED, currentActor.person(), grounds, now);
        trail.cancelled(session, grounds, now);
        session.waiting().forEach(it -> writer.leftOut(id, it.number(), null));
        items.goOnWithout(id, session.waiting().stream().map(AgendaPoint::item).toList());
        SessionTold.put(notices, session, bodies.get(session.body()).name(), "council.session-cancelled");
        events.publishEvent(new SessionCancelled(id, session.body()));
        token.cancelled(id);
    }
}
