package org.hito.council.session;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.hito.workflow.task.Notices;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;

/**
 * Reschedules a session that has not begun, with the rule's notice period. The session keeps its agenda and
 * documents, and the invitations are updated.
 */
@Order(5)
@CommandRoute(
        name = "move-session",
        summary = "Reschedule a session that has not begun",
        page = "/sessions/{id}/move",
        operation = "session_move",
        optionalBody = true,
        may = "move",
        notice = "council.session.moved",
        errors = CommandRoute.Errors.ALL)
public class MoveSession implements InputCommand<SessionContext, SentMove, None> {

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
    private final CommunityCalendar calendar;

    MoveSession(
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
            ApplicationEventPublisher events,
            CommunityCalendar calendar) {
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
        this.calendar = calendar;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.CONVENED);
    }

    @Override
    public None execute(SessionContext context, SentMove input, InputCheck check) {
        LocalDate day = check.day("date", input.date());
        LocalTime time = check.optionalTime("time", input.time(), "09:00");
        String urgency = check.optionalGrounds(input.grounds());
        check.validate();
        Session before = context.session();
        UUID id = before.id();
        Instant planned =
                calendar.at(day, time == null ? calendar.at(before.planned()).toLocalTime() : time);
        if (planned.equals(before.planned())) {
            throw StateMoved.slip("problem.session-not-moved");
        }
        Body body = bodies.get(before.body());
        noticePeriod.mustBeKept(body.rule(), planned, context.standing().chairs(), urgency);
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
        return None.NONE;
    }
}
