package org.hito.council.session.proceedings;

import java.util.UUID;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.Formalities;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionType;
import org.hito.council.session.SessionWriter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores and logs changes to the {@link Formalities} of a session. Callers check the permission. */
@Component
public class SessionFormalities {

    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;

    SessionFormalities(SessionTable table, SessionWriter writer, SessionAuditWriter auditLog) {
        this.table = table;
        this.writer = writer;
        this.auditLog = auditLog;
    }

    void approveAgenda(Session session) {
        store(session, new Formalities(session.formalities().type(), true), CouncilAuditEvents.AGENDA_APPROVED);
    }

    public Formalities of(UUID session) {
        return table.get(session).formalities();
    }

    /** A null argument keeps the recorded value. Returns whether anything changed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean correct(UUID id, @Nullable SessionType type, @Nullable Boolean agendaApproved) {
        Session session = table.lock(id);
        Formalities before = session.formalities();
        Formalities after = new Formalities(
                type == null ? before.type() : type, agendaApproved == null ? before.agendaApproved() : agendaApproved);
        if (after.equals(before)) {
            return false;
        }
        store(session, after, CouncilAuditEvents.SESSION_FORMALITIES_CORRECTED);
        return true;
    }

    private void store(Session session, Formalities formalities, String event) {
        writer.formalities(session.id(), formalities);
        auditLog.formalities(session, formalities, event);
    }
}
