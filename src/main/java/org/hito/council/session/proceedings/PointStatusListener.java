package org.hito.council.session.proceedings;

import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundList;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionWriter;
import org.hito.initiative.event.InitiativeClosed;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Updates a session's agenda item when its round ends. The round is locked; the session may not be. */
@Component
public class PointStatusListener {

    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final RoundList rounds;
    private final JdbcClient jdbc;

    PointStatusListener(
            SessionTable table,
            SessionWriter writer,
            SessionProcess process,
            SessionAuditWriter auditLog,
            RoundList rounds,
            JdbcClient jdbc) {
        this.table = table;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.rounds = rounds;
        this.jdbc = jdbc;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        ended(event.item().id(), AgendaStatus.DECIDED);
    }

    /** Nobody is left who may vote. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundLapsed event) {
        ended(event.item(), AgendaStatus.NO_QUORUM);
    }

    /** The round had no quorum, or the chair adjourned it. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundAdjourned event) {
        boolean counted = rounds.last(event.item())
                .filter(it -> it.end().by() == EndedBy.SESSION)
                .isPresent();
        ended(event.item(), counted ? AgendaStatus.NO_QUORUM : AgendaStatus.LEFT_OUT);
    }

    /** Skips the decided vote that ended the initiative, which has its own event. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        jdbc.sql("""
                        SELECT p.item FROM council_session_point p JOIN council_item i ON i.id = p.item
                          LEFT JOIN council_round r ON r.id = p.round
                        WHERE i.initiative = ? AND p.status = 'OPEN' AND r.status IS DISTINCT FROM 'CLOSED'
                        """)
                .param(event.initiative())
                .query(UUID.class)
                .list()
                .forEach(item -> ended(item, AgendaStatus.LEFT_OUT));
    }

    public void withdrawn(UUID item) {
        ended(item, AgendaStatus.LEFT_OUT);
    }

    private void ended(UUID item, AgendaStatus status) {
        Optional<Session> session = jdbc.sql(
                        "SELECT session FROM council_session_point WHERE item = ? AND status = 'OPEN'")
                .param(item)
                .query(UUID.class)
                .optional()
                .map(table::get);
        session.ifPresent(it -> ended(it, it.openPoint().orElseThrow(), status));
    }

    /** An agenda item without a quorum ends while it is being opened, and the opening writes its audit entry. */
    private void ended(Session session, AgendaPoint point, AgendaStatus status) {
        writer.ended(point.item(), status);
        if (point.round() != null) {
            auditLog.pointEnded(session, point, status);
        }
        process.itemSettled(session.id());
    }
}
