package org.hito.initiative.document;

import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Withdraws a file that was uploaded by mistake. Its content stays stored, so that the audit log can still be verified. */
@Component
public class DocumentWithdrawal implements Annullable<DocumentView> {

    public static final String TYPE = "document";

    private final ReadDocument read;
    private final Annulments annulments;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final InitiativeLocks locks;
    private final CurrentUser currentUser;

    DocumentWithdrawal(
            ReadDocument read,
            Annulments annulments,
            Initiatives initiatives,
            InitiativeAccess access,
            InitiativeLocks locks,
            CurrentUser currentUser) {
        this.read = read;
        this.annulments = annulments;
        this.initiatives = initiatives;
        this.access = access;
        this.locks = locks;
        this.currentUser = currentUser;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public DocumentView find(UUID id) {
        return read.listed(id.toString());
    }

    @Override
    public DocumentView lock(UUID id) {
        locks.lock(find(id).initiative());
        return find(id);
    }

    @Override
    public String title(DocumentView document) {
        return document.name();
    }

    @Override
    public String page(DocumentView document) {
        return "/documents/" + document.id() + "/details";
    }

    @Override
    public Optional<String> warning(DocumentView document) {
        return read.isFrozen(document) ? Optional.of("document.frozen") : Optional.empty();
    }

    /** The initiative's status is no obstacle: a confidential file must not stay readable because work has stopped. */
    @Override
    public Permission permission(DocumentView document) {
        boolean allowed = document.uploadedBy().equals(currentUser.person())
                || access.sight(initiatives.get(document.initiative())) == InitiativeAccess.Sight.TEAM;
        return Permission.granted()
                .unless(!allowed, () -> new NotAllowed("problem.document-withdrawal-not-allowed"))
                .unless(document.withdrawn(), () -> StateConflict.harmless("problem.document-already-withdrawn"));
    }

    @Override
    public void annul(DocumentView document, String grounds) {
        AuditEntry entry = AuditEntry.of(
                        AuditStream.initiative(document.initiative()), InitiativeAuditEvents.DOCUMENT_WITHDRAWN)
                .with(TYPE, document.id().toString());
        annulments.add(TYPE, document.id(), grounds, null, entry);
    }
}
