package org.hito.council.session.agenda;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaDocument;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionId;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;

/** Removes a file from an agenda point that has not been taken up. */
@CommandRoute(
        name = "remove-paper",
        summary = "Remove a file from an agenda point",
        page = "/sessions/{id}/papers/{paper}/remove",
        api = "DELETE /api/sessions/{id}/papers/{paper}",
        operation = "agenda_remove",
        notice = "council.agenda.paper-removed")
class RemoveAgendaDocument
        implements ButtonCommand<RemoveAgendaDocument.Attachment, SessionId>,
                SubjectLoader<RemoveAgendaDocument.Attachment> {

    public record Attachment(PointContext at, AgendaDocument paper) {}

    private final SessionContext.Loader sessions;
    private final AgendaAttachments attachments;
    private final AgendaDocumentTable documentTable;
    private final AgendaVoteTransfers voteTransfers;
    private final SessionAuditWriter auditLog;

    RemoveAgendaDocument(
            SessionContext.Loader sessions,
            AgendaAttachments attachments,
            AgendaDocumentTable documentTable,
            AgendaVoteTransfers voteTransfers,
            SessionAuditWriter auditLog) {
        this.sessions = sessions;
        this.attachments = attachments;
        this.documentTable = documentTable;
        this.voteTransfers = voteTransfers;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Attachment attachment) {
        return attachments.permission(attachment.at());
    }

    @Override
    public SessionId execute(Attachment attachment) {
        Session session = attachment.at().session();
        AgendaDocument document = attachment.paper();
        documentTable.remove(document);
        voteTransfers.removeDocument(document.item(), document.id());
        auditLog.document(session, attachment.at().point(), document, CouncilAuditEvents.PAPER_REMOVED);
        return new SessionId(session.id());
    }

    @Override
    public Attachment find(Target target) {
        return load(sessions.find(target), target);
    }

    @Override
    public Attachment lock(Target target) {
        return load(sessions.lock(target), target);
    }

    @Override
    public String page(Attachment attachment) {
        return sessions.page(attachment.at().parent());
    }

    private Attachment load(SessionContext context, Target target) {
        AgendaDocument document = attachments.of(context.session(), target.id("paper", "problem.not-found"));
        AgendaPoint point = context.session().agenda().stream()
                .filter(it -> it.item().equals(document.item()))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.point-not-found"));
        return new Attachment(new PointContext(context, point), document);
    }
}
