package org.hito.council.session.attendance;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.body.SeatsChanged;
import org.hito.council.round.insession.NoteAttendance;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.officer.SessionOfficers;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.ListenerOrder;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Updates the seats and the officers (chair and secretary) of sessions when the body's members or their accounts change. */
@Component
class SessionSeatUpdater {

    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final SessionOfficers officers;
    private final GuestsAndApologies guestsAndApologies;
    private final NoteAttendance noteAttendance;
    private final Bodies bodies;
    private final Clock clock;
    private final JobItems items;

    SessionSeatUpdater(
            SessionTable table,
            SessionWriter writer,
            SessionAuditWriter auditLog,
            SessionOfficers officers,
            GuestsAndApologies guestsAndApologies,
            NoteAttendance noteAttendance,
            Bodies bodies,
            Clock clock,
            JobItems items) {
        this.table = table;
        this.writer = writer;
        this.auditLog = auditLog;
        this.officers = officers;
        this.guestsAndApologies = guestsAndApologies;
        this.noteAttendance = noteAttendance;
        this.bodies = bodies;
        this.clock = clock;
        this.items = items;
    }

    /** The seats of the body as they are held today, with nobody present. */
    List<SessionSeat> currentSeats(UUID body) {
        boolean substitutes = bodies.get(body).rule().substitutes();
        return bodies.seats(body).stream().map(it -> expected(it, substitutes)).toList();
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(SeatsChanged event) {
        guestsAndApologies.dropApologiesOfFormerHolders(event.body(), bodies.seats(event.body()));
        table.lockOpenOf(event.body()).forEach(this::follow);
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(PeopleRegister.AccessClosed event) {
        replaceOfficer(event.person());
    }

    @EventListener
    @Order(ListenerOrder.LOCK_SESSIONS)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(PeopleRegister.RolesChanged event) {
        replaceOfficer(event.person());
    }

    /** Catches the changes that publish no event, such as the end of a substitute's term. */
    @OnTheHour
    void updateAll() {
        items.forEach(
                "session-seats",
                table.bodiesInSession(),
                it -> new JobItem(it, null),
                it -> table.lockOpenOf(it).forEach(this::follow));
    }

    private void replaceOfficer(UUID person) {
        table.lockOpenRunBy(person).forEach(it -> officers.assign(it, it.seats(), Map.of(), clock.instant()));
    }

    private void follow(Session session) {
        Instant now = clock.instant();
        Map<UUID, SessionSeat> before = session.seats().stream().collect(Collectors.toMap(SessionSeat::seat, it -> it));
        List<SessionSeat> after = currentSeats(session.body()).stream()
                .map(it -> before.getOrDefault(it.seat(), it).heldBy(it.holder(), it.substitute(), now))
                .toList();
        if (after.equals(session.seats())) {
            return;
        }
        writer.attend(session.id(), after);
        auditLog.seatsChanged(session, after);
        officers.assign(session, after, Map.of(), now);
        Map<UUID, UUID> sitting = Session.presentBySeat(after);
        if (!sitting.equals(session.presentBySeat())) {
            session.openPoint().map(AgendaPoint::round).ifPresent(round -> noteAttendance.execute(round, sitting));
        }
    }

    private static SessionSeat expected(Seat seat, boolean substitutes) {
        Seat.Substitute substitute = seat.substitute();
        return SessionSeat.expected(
                seat, substitutes && seat.holder() != null && substitute != null ? substitute.person() : null);
    }
}
