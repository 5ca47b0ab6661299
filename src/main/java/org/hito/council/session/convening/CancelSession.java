package org.hito.council.session.convening;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.council.body.Bodies;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;

/**
 * The command that cancels a council session that has not begun. Written votes that were postponed to this session
 * resume; its other agenda items wait for the next session.
 */
@Order(2)
@CommandRoute(
        name = "cancel-session",
        summary = "Cancel a session that has not begun, with reasons",
        page = "/sessions/{id}/cancel",
        operation = "session_cancel",
        optionalBody = true,
        may = "cancel",
        notice = "council.session.cancelled")
@Irreversible("confirm.cancel-session")
public class CancelSession implements InputCommand<SessionContext, SessionTextRequest, None> {

    private final SessionWriter writer;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final AgendaVoteTransfers voteTransfers;
    private final Bodies bodies;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;

    CancelSession(
            SessionWriter writer,
            SessionProcess process,
            SessionAuditWriter auditLog,
            AgendaVoteTransfers voteTransfers,
            Bodies bodies,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock) {
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.voteTransfers = voteTransfers;
        this.bodies = bodies;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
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
    public None execute(SessionContext context, SessionTextRequest input, InputCheck check) {
        String grounds = check.grounds(input.unwrap(check).grounds());
        check.validate();
        Session session = context.session();
        UUID id = session.id();
        Instant now = clock.instant();
        writer.end(id, SessionStatus.CANCELLED, currentUser.person(), grounds, now);
        auditLog.cancelled(session, grounds, now);
        session.waiting().forEach(it -> writer.leftOut(id, it.number(), null));
        voteTransfers.resumePostponed(
                id, session.waiting().stream().map(AgendaPoint::item).toList());
        SessionNotifications.put(
                inAppNotifications, session, bodies.get(session.body()).name(), "council.session-cancelled");
        events.publishEvent(new SessionCancelled(id, session.body()));
        process.cancelled(id);
        return None.NONE;
    }
}
