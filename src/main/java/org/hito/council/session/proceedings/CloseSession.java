package org.hito.council.session.proceedings;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionNotifications;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The command that closes a council session, and counts the votes on the agenda item that is still open. Items that the
 * session did not reach go to a written vote, or wait for the next session if they can only be decided at one.
 */
@Order(7)
@CommandRoute(
        name = "close-session",
        summary = "Close a session",
        page = "/sessions/{id}/close",
        operation = "session_close",
        optionalBody = true,
        may = "close",
        notice = "council.session.closed")
@Irreversible("confirm.close-session")
public class CloseSession
        implements InputCommand<SessionContext, SessionTextRequest, None>, SubjectLoader<SessionContext> {

    private final SessionAccess access;
    private final SessionTable table;
    private final SessionWriter writer;
    private final CountPoint countPoint;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final AgendaVoteTransfers voteTransfers;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final SessionContext.Loader sessions;

    CloseSession(
            SessionAccess access,
            SessionTable table,
            SessionWriter writer,
            CountPoint countPoint,
            SessionProcess process,
            SessionAuditWriter auditLog,
            AgendaVoteTransfers voteTransfers,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock,
            SessionContext.Loader sessions) {
        this.access = access;
        this.table = table;
        this.writer = writer;
        this.countPoint = countPoint;
        this.process = process;
        this.auditLog = auditLog;
        this.voteTransfers = voteTransfers;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
        this.sessions = sessions;
    }

    @Override
    public SessionContext find(Target target) {
        return sessions.find(target);
    }

    /** Also locks the unfinished items and reloads, because a concurrent ballot may have decided the open point. */
    @Override
    public SessionContext lock(Target target) {
        SessionContext context = sessions.lock(target);
        if (!context.organiser().and(context.statusIn(SessionStatus.OPEN)).isGranted()) {
            return context;
        }
        Session session = context.session();
        voteTransfers.lock(Stream.concat(session.openPoint().stream(), session.waiting().stream())
                .map(AgendaPoint::item)
                .toList());
        return access.context(table.get(session.id()));
    }

    @Override
    public String title(SessionContext context) {
        return sessions.title(context);
    }

    @Override
    public String page(SessionContext context) {
        return sessions.page(context);
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    /** Closing counts the open point, so the user must be allowed to count it. */
    @Override
    public Permission precondition(SessionContext context) {
        Permission open = context.statusIn(SessionStatus.OPEN);
        return context.session()
                .openPoint()
                .map(it -> open.and(countPoint.permission(new PointContext(context, it))))
                .orElse(open);
    }

    @Override
    public None execute(SessionContext context, SessionTextRequest input, InputCheck check) {
        input.unwrap(check);
        check.validate();
        close(context.session());
        process.closed(context.session().id());
        return None.NONE;
    }

    /** For the process task, which the caller completes. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID id) {
        SessionContext context = lock(Target.of(id));
        permission(context).and(precondition(context)).require();
        close(context.session());
    }

    private void close(Session session) {
        UUID id = session.id();
        List<AgendaPoint> waiting = session.waiting();
        session.openPoint().ifPresent(it -> countPoint.count(session, it));
        waiting.forEach(it -> writer.leftOut(id, it.number(), null));
        voteTransfers.toWrittenVote(waiting.stream().map(AgendaPoint::item).toList());
        Instant now = clock.instant();
        writer.end(id, SessionStatus.CLOSED, currentUser.person(), null, now);
        auditLog.closed(table.get(id));
        SessionNotifications.withdraw(inAppNotifications, id);
        events.publishEvent(new SessionClosed(id, session.body(), now));
    }
}
