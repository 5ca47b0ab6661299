package org.hito.council.session.agenda;

import java.util.UUID;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.ItemDocument;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaDocument;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionTable;
import org.hito.document.CheckedFile;
import org.hito.document.FileCheck;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Attaches files to agenda items and controls access to them. The chair or secretary may add or remove files until the item
 * is taken up; anyone who sees the session may read them.
 */
@Component
public class AgendaAttachments {

    private final SessionAccess access;
    private final SessionAuditWriter auditLog;
    private final AgendaDocumentTable documentTable;
    private final AgendaVoteTransfers voteTransfers;
    private final RoundAccess rounds;
    private final SessionTable sessions;
    private final FileCheck check;
    private final TransactionTemplate transaction;

    AgendaAttachments(
            SessionAccess access,
            SessionAuditWriter auditLog,
            AgendaDocumentTable documentTable,
            AgendaVoteTransfers voteTransfers,
            RoundAccess rounds,
            SessionTable sessions,
            FileCheck check,
            TransactionTemplate transaction) {
        this.access = access;
        this.auditLog = auditLog;
        this.documentTable = documentTable;
        this.voteTransfers = voteTransfers;
        this.rounds = rounds;
        this.sessions = sessions;
        this.check = check;
        this.transaction = transaction;
    }

    /** The permission to add a file to the point, or to remove one. */
    public Permission permission(PointContext context) {
        return context.parent().organiser().and(context.parent().notEnded()).and(context.waiting());
    }

    /** The file gets the same check as evidence. That can take long, so it comes before the locks. */
    public void add(UUID id, int number, String fileName, InputStreamSource content) {
        permission(access.context(access.visible(id)).point(number)).require();
        CheckedFile file = check.accept(fileName, content);
        transaction.executeWithoutResult(status -> store(id, number, file));
    }

    private void store(UUID id, int number, CheckedFile file) {
        PointContext context = access.lockContext(id).point(number);
        permission(context).require();
        AgendaPoint point = context.point();
        AgendaDocument document = documentTable.add(point.item(), file);
        voteTransfers.addDocument(
                point.item(), new ItemDocument(document.name(), href(id, document), document.sha256()));
        auditLog.document(context.session(), point, document, CouncilAuditEvents.PAPER_ADDED);
    }

    /** Returns a file of a session that the current user sees, unless a conflict of interest hides it. */
    public AgendaDocument readable(Session session, UUID documentId) {
        AgendaDocument document = of(session, documentId);
        rounds.requireDocumentAccess(document.item());
        return document;
    }

    AgendaDocument of(Session session, UUID id) {
        return documentTable
                .find(id)
                .filter(document -> sessions.everListed(session.id()).contains(document.item()))
                .orElseThrow(() -> new NotFound("problem.document-not-found"));
    }

    private static String href(UUID session, AgendaDocument document) {
        return "/sessions/" + session + "/papers/" + document.id();
    }
}
