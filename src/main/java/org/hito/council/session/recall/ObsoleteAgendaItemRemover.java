package org.hito.council.session.recall;

import java.util.List;
import java.util.UUID;
import org.hito.council.session.Session;
import org.hito.council.session.SessionTable;
import org.hito.council.session.agenda.LeaveOutPoint;
import org.hito.council.session.proposal.AgendaProposals;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.ListenerOrder;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Removes a matter from the agendas of sessions when it no longer needs a decision. */
@Component
class ObsoleteAgendaItemRemover {

    private final JdbcClient jdbc;
    private final SessionTable sessions;
    private final LeaveOutPoint leaveOut;
    private final AgendaProposals agendaProposals;
    private final MessageSource messages;

    ObsoleteAgendaItemRemover(
            JdbcClient jdbc,
            SessionTable sessions,
            LeaveOutPoint leaveOut,
            AgendaProposals agendaProposals,
            MessageSource messages) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.leaveOut = leaveOut;
        this.agendaProposals = agendaProposals;
        this.messages = messages;
    }

    /** Locks the sessions on whose agenda the item waits. */
    List<Session> lock(UUID item) {
        return jdbc
                .sql("SELECT session FROM council_session_point WHERE item = ? AND status = 'WAITING' ORDER BY session")
                .param(item)
                .query(UUID.class)
                .list()
                .stream()
                .map(sessions::lock)
                .toList();
    }

    /** The reasons for a withdrawal stay out of the session's record, which members with a conflict of interest read too. */
    void removeWithdrawn(UUID item) {
        String grounds = messages.getMessage("council.session.point-withdrawn", null, LocaleContextHolder.getLocale());
        for (Session session : lock(item)) {
            session.waiting().stream()
                    .filter(point -> point.item().equals(item))
                    .forEach(point -> leaveOut.remove(session, point, grounds));
        }
        agendaProposals.remove(List.of(item));
    }

    @EventListener
    @Order(ListenerOrder.CLEAR_AGENDAS)
    void on(InitiativeClosed event) {
        // Two initiatives that close at once must lock their common sessions in the same order.
        jdbc.sql("""
                        SELECT id FROM council_session WHERE id IN (
                            SELECT p.session FROM council_session_point p JOIN council_item i ON i.id = p.item
                            WHERE i.initiative = ? AND p.status = 'WAITING')
                        ORDER BY id FOR UPDATE
                        """).param(event.initiative()).query(row -> {});
        jdbc.sql("""
                        SELECT id FROM council_item i
                        WHERE initiative = ?
                          AND (EXISTS (SELECT FROM council_session_point p WHERE p.item = i.id AND p.status = 'WAITING')
                            OR EXISTS (SELECT FROM council_agenda_proposal p WHERE p.item = i.id))
                        ORDER BY id
                        """).param(event.initiative()).query(UUID.class).list().forEach(this::removeWithdrawn);
    }
}
