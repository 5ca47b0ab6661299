package org.hito.council.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.round.AgendaItems;
import org.hito.council.round.SetDeadline;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A point is not taken up: it goes back to a written vote, or waits to be called to another session. */
@Component
public class LeaveOutPoint {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final AgendaItems items;
    private final SetDeadline deadline;
    private final SessionToken token;
    private final SessionTrail trail;
    private final Bodies bodies;
    private final Notices notices;
    private final ApplicationEventPublisher events;

    LeaveOutPoint(
            SessionAccess access,
            SessionWriter writer,
            AgendaItems items,
            SetDeadline deadline,
            SessionToken token,
            SessionTrail trail,
            Bodies bodies,
            Notices notices,
            ApplicationEventPublisher events) {
        this.access = access;
        this.writer = writer;
        this.items = items;
        this.deadline = deadline;
        this.token = token;
        this.trail = trail;
        this.bodies = bodies;
        this.notices = notices;
        this.events = events;
    }

    /** Before the session begins, something is left on its agenda. */
    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        return standing.before(session, point, Set.of(SessionStatus.CONVENED, SessionStatus.OPEN))
                .unless(
                        session.status() == SessionStatus.CONVENED
                                && session.waiting().size() == 1,
                        () -> new StateMoved("problem.agenda-empty"));
    }

    /**
     * @param writtenVote ask it in writing, unless it is only decided at a session
     * @param closes when that vote closes, or null for the last moment that the rule allows
     */
    @Transactional
    public void execute(UUID id, int number, String grounds, boolean writtenVote, @Nullable Instant closes) {
        if (leaveOut(id, number, grounds, writtenVote, closes)) {
            token.pointTaken(id);
        }
    }

    /** By the task that asks for the next point, which its caller completes with the facts. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Object> byTask(UUID id, int number, String grounds, boolean writtenVote) {
        leaveOut(id, number, grounds, writtenVote, null);
        return token.facts(id);
    }

    /** True if the session is on; before it begins, everybody who was called is told of the shorter agenda. */
    private boolean leaveOut(UUID id, int number, String grounds, boolean writtenVote, @Nullable Instant closes) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        permission(session, point, access.standing(session)).require();
        boolean on = session.status() == SessionStatus.OPEN;
        boolean asked = writtenVote && !point.onlyInSession();
        writer.leftOut(id, number, grounds);
        trail.leftOut(session, point, grounds, asked);
        if (asked) {
            items.toWrittenVote(List.of(point.item()));
            if (closes != null) {
                deadline.ofLeftOut(point.item(), closes);
            }
        }
        if (!on) {
            writer.revised(id);
            SessionTold.put(notices, session, bodies.get(session.body()).name(), "council.session-agenda-changed");
            events.publishEvent(new SessionAgendaChanged(id, session.body()));
        }
        return on;
    }
}
