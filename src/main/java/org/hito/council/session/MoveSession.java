package org.hito.council.session;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * A session that has not begun is held at another moment, with the notice of the rule. It stays the same session: agenda and papers
 * are kept, and invitations follow.
 */
@Component
public class MoveSession {

    private final SessionAccess access;
    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionToken token;
    private final SessionTrail trail;
    private final AgendaPoints points;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final Notices notices;
    private final Moments moments;
    private final OwnWords words;
    private final ApplicationEventPublisher events;

    MoveSession(
            SessionAccess access,
            SessionTable table,
            SessionWriter writer,
            SessionToken token,
            SessionTrail trail,
            AgendaPoints points,
            NoticePeriod noticePeriod,
            Bodies bodies,
            Notices notices,
            Moments moments,
            OwnWords words,
            ApplicationEventPublisher events) {
        this.access = access;
        this.table = table;
        this.writer = writer;
        this.token = token;
        this.trail = trail;
        this.points = points;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.notices = notices;
        this.moments = moments;
        this.words = words;
        this.events = events;
    }

    public Permission permission(Session session, SessionStanding standing) {
        return standing.running(session, Set.of(SessionStatus.CONVENED));
    }

    /** @param urgency why with less notice than the rule asks for, or null */
    @Transactional
    public void execute(UUID id, Instant planned, @Nullable String urgency) {
        Session before = access.lock(id);
        SessionStanding standing = access.standing(before);
        permission(before, standing)
                .unless(planned.equals(before.planned()), () -> StateMoved.slip("problem.session-not-moved"))
                .require();
        Body body = bodies.get(before.body());
        noticePeriod.mustBeKept(body.rule(), planned, standing.chairs(), urgency);
        String notice = words.movedNotice(before.notice(), moments.moment(before.planned()));
        writer.moved(
                id,
                planned,
                noticePeriod.isLate(body.rule(), planned) ? words.lateNotice(notice, String.valueOf(urgency)) : notice);
        writer.revised(id);
        points.putOffAnew(before, planned);
        token.moved(id, planned);
        Session after = table.get(id);
        trail.moved(before, after, urgency);
        SessionTold.put(notices, after, body.name(), "council.session-moved");
        events.publishEvent(new SessionMoved(id, before.body(), before.planned()));
    }
}
