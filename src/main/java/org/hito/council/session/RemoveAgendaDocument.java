package org.hito.council.session;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.round.AgendaItems;
import org.hito.platform.Permission;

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
    private final AgendaAttachments files;
    private final AgendaDocumentTable papers;
    private final AgendaItems items;
    private final SessionAuditWriter auditLog;

    RemoveAgendaDocument(
            SessionContext.Loader sessions,
            AgendaAttachments files,
            AgendaDocumentTable papers,
            AgendaItems items,
            SessionAuditWriter auditLog) {
        this.sessions = sessions;
        this.files = files;
        this.papers = papers;
        this.items = items;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Attachment attachment) {
        return files.permission(attachment.at());
    }

    @Override
    public SessionId execute(Attachment attachment) {
        Session session = attachment.at().session();
        AgendaDocument paper = attachment.paper();
        papers.remove(paper);
        items.removeDocument(paper.item(), AgendaAttachments.href(session.id(), paper));
        auditLog.document(session, attachment.at().point(), paper, "council.paper-removed");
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
        AgendaDocument paper = files.of(context.session(), target.id("paper", "problem.not-found"));
        AgendaPoint point = context.session().agenda().stream()
                .filter(it -> it.item().equals(paper.item()))
                .findFirst()
                .orElseThrow();
        return new Attachment(new PointContext(context, point), paper);
    }
}
