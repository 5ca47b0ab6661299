package org.hito.council.session.agenda;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.body.Bodies;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.lifecycle.SetDeadline;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionId;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.process.OpenSessionItemForm.Then;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The command that defers an agenda item of a council session, either to a written vote or to another session. */
@Order(2)
@CommandRoute(
        name = "leave-out",
        summary = "Defer a point to a written vote or another session",
        page = "/sessions/{id}/items/{number:int}/leave-out",
        api = "POST /api/sessions/{id}/items/{number}/leave-out",
        operation = "session_leaveOut",
        optionalBody = true,
        may = "leave-out",
        notice = "council.session.left-out",
        errors = CommandRoute.Errors.ALL)
public class LeaveOutPoint implements InputCommand<PointContext, SessionTextRequest, SessionId> {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final AgendaVoteTransfers voteTransfers;
    private final SetDeadline deadline;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final Bodies bodies;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final CommunityCalendar calendar;
    private final NoticePeriod noticePeriod;

    LeaveOutPoint(
            SessionAccess access,
            SessionWriter writer,
            AgendaVoteTransfers voteTransfers,
            SetDeadline deadline,
            SessionProcess process,
            SessionAuditWriter auditLog,
            Bodies bodies,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            CommunityCalendar calendar,
            NoticePeriod noticePeriod) {
        this.access = access;
        this.writer = writer;
        this.voteTransfers = voteTransfers;
        this.deadline = deadline;
        this.process = process;
        this.auditLog = auditLog;
        this.bodies = bodies;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.calendar = calendar;
        this.noticePeriod = noticePeriod;
    }

    @Override
    public Permission permission(PointContext context) {
        return context.parent().organiser();
    }

    /** A session that has not begun must keep at least one point. */
    @Override
    public Permission precondition(PointContext context) {
        Session session = context.session();
        return context.parent()
                .notEnded()
                .and(context.parent().noPointOpen())
                .and(context.waiting())
                .unless(
                        session.status() == SessionStatus.CONVENED
                                && session.waiting().size() == 1,
                        () -> new StateConflict("problem.agenda-empty"));
    }

    /** Returns the session, because the point may no longer be on its agenda. */
    @Override
    public SessionId execute(PointContext context, SessionTextRequest input, InputCheck check) {
        SessionTextRequest fields = input.unwrap(check);
        String grounds = check.grounds(fields.grounds());
        String then = fields.then();
        boolean writtenVote =
                then == null || then.isEmpty() || check.choice("then", then, Then.values()) == Then.WRITTEN_VOTE;
        LocalDate closes = writtenVote ? check.optionalDay("closes", fields.closes()) : null;
        check.validate();
        if (leaveOut(
                context.session(),
                context.point(),
                grounds,
                writtenVote,
                closes == null ? null : calendar.endOf(closes))) {
            process.pointTaken(context.session().id());
        }
        return new SessionId(context.session().id());
    }

    /** For the task that asks for the next point. The caller completes it with the returned variables. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Object> byTask(UUID id, int number, String grounds, boolean writtenVote) {
        PointContext context = access.lockContext(id).point(number);
        permission(context).and(precondition(context)).require();
        leaveOut(context.session(), context.point(), grounds, writtenVote, null);
        return process.facts(id);
    }

    /** Removes a waiting point from a locked session, because there is nothing to decide any more. */
    public void remove(Session session, AgendaPoint point, String grounds) {
        if (leaveOut(session, point, grounds, false, null)) {
            process.pointTaken(session.id());
        }
    }

    /** Returns whether the session has begun. If it has not, everyone who was invited is notified. */
    private boolean leaveOut(
            Session session, AgendaPoint point, String grounds, boolean writtenVote, @Nullable Instant closes) {
        UUID id = session.id();
        boolean on = session.status() == SessionStatus.OPEN;
        boolean writtenVoteRequested = writtenVote && !point.onlyInSession();
        writer.leftOut(id, point.number(), grounds);
        auditLog.leftOut(session, point, grounds, writtenVoteRequested);
        if (writtenVoteRequested) {
            voteTransfers.toWrittenVote(List.of(point.item()));
            if (closes != null) {
                deadline.ofLeftOut(point.item(), closes);
            }
        }
        if (!on) {
            // The last point stays, because it says why the session has nothing to decide.
            if (session.agenda().size() > 1
                    && !noticePeriod.isLate(bodies.get(session.body()).rule(), session.planned())) {
                writer.omit(id, point.number());
            }
            writer.revised(id);
            SessionNotifications.put(
                    inAppNotifications, session, bodies.get(session.body()).name(), "council.session-agenda-changed");
            events.publishEvent(new SessionAgendaChanged(id, session.body()));
        }
        return on;
    }
}
