package org.hito.council.session.proceedings;

import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.round.Round;
import org.hito.council.round.insession.SessionRounds;
import org.hito.council.rule.Tally;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.agenda.MinutesAwaitingApproval;
import org.hito.platform.Permission;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The command that opens an agenda item at a council session and starts the vote among those present. Without a quorum
 * the item ends at once. An item that is for information only needs no quorum and has no vote.
 */
@Order(1)
@CommandRoute(
        name = "open-point",
        summary = "Open an agenda point",
        page = "/sessions/{id}/items/{number:int}/open",
        api = "POST /api/sessions/{id}/items/{number}/open",
        operation = "session_open",
        optionalBody = true,
        may = "open",
        notice = "council.session.opened")
public class OpenPoint implements InputCommand<PointContext, SessionTextRequest, None> {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionRounds rounds;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final MinutesAwaitingApproval minutesAwaitingApproval;

    OpenPoint(
            SessionAccess access,
            SessionWriter writer,
            SessionRounds rounds,
            SessionProcess process,
            SessionAuditWriter auditLog,
            MinutesAwaitingApproval minutesAwaitingApproval) {
        this.access = access;
        this.writer = writer;
        this.rounds = rounds;
        this.process = process;
        this.auditLog = auditLog;
        this.minutesAwaitingApproval = minutesAwaitingApproval;
    }

    @Override
    public Permission permission(PointContext context) {
        Permission ready = context.parent()
                .organiser()
                .and(context.parent().statusIn(SessionStatus.OPEN))
                .and(context.parent().noPointOpen())
                .and(context.waiting())
                .and(context.initiativeActive());
        return ready.isGranted() && !context.point().heard()
                ? minutesAwaitingApproval.vote(context.point().item())
                : ready;
    }

    /** The API accepts a body and ignores it. */
    @Override
    public None execute(PointContext context, SessionTextRequest input, InputCheck check) {
        takeUp(context);
        return None.NONE;
    }

    /** The caller has locked the session and checked the permission. */
    void takeUp(PointContext context) {
        open(context.session(), context.point());
        process.pointTaken(context.session().id());
    }

    @Override
    public Redirect redirect(PointContext context, None result, Redirect standard) {
        if (context.point().heard()) {
            return standard.notice("council.session.listens");
        }
        AgendaPoint opened =
                access.visible(context.session().id()).point(context.point().number());
        return opened.status() == AgendaStatus.NO_QUORUM
                ? standard.notice("council.session.no-quorum", "warm")
                : standard;
    }

    /** For the process task. The caller completes it with the returned variables. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Object> byTask(UUID id, int number) {
        PointContext context = access.lockContext(id).point(number);
        permission(context).require();
        open(context.session(), context.point());
        return process.facts(id);
    }

    private void open(Session session, AgendaPoint point) {
        UUID id = session.id();
        int number = point.number();
        rounds.mustWait(point.item());
        if (point.heard()) {
            int presentCount = session.presentBySeat().size();
            writer.openWithoutVote(id, number, presentCount);
            auditLog.informationalPointOpened(session, point, presentCount);
            return;
        }
        writer.point(id, number, AgendaStatus.OPEN);
        Round round = rounds.open(point.item(), session.presentBySeat());
        Tally tally = round.tally();
        writer.voted(id, number, round.id(), tally.present(), tally.quorumNeeded());
        auditLog.pointOpened(session, point, round.id(), tally.present(), tally.quorumNeeded(), round.open());
    }
}
