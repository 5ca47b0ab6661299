package org.hito.council.session.attendance;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Position;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.insession.NoteAttendance;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.officer.SessionOfficers;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The secretary or the chair records attendance. The first call begins the session; later calls record arrivals and
 * departures, also for the open agenda item. A session can begin more than half an hour early only if everyone is present.
 */
@Component
public class TakeAttendance {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final SessionSeatUpdater sessionSeatUpdater;
    private final NoteAttendance noteAttendance;
    private final SessionOfficers officers;
    private final DateFormatter dateFormatter;
    private final Clock clock;
    private final MatterHandlers matters;

    TakeAttendance(
            SessionAccess access,
            SessionWriter writer,
            SessionProcess process,
            SessionAuditWriter auditLog,
            SessionSeatUpdater sessionSeatUpdater,
            NoteAttendance noteAttendance,
            SessionOfficers officers,
            DateFormatter dateFormatter,
            Clock clock,
            MatterHandlers matters) {
        this.access = access;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.sessionSeatUpdater = sessionSeatUpdater;
        this.noteAttendance = noteAttendance;
        this.officers = officers;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
        this.matters = matters;
    }

    /** A session that has begun cannot be cancelled, and it closes only if a member can sign its minutes. */
    public Permission permission(SessionContext context) {
        Session session = context.session();
        return context.attendanceTaker()
                .and(context.notEnded())
                .and(context.standing().conductOfVote(matters))
                .unless(
                        session.status() == SessionStatus.CONVENED
                                && seats(session).stream().allMatch(it -> it.holder() == null),
                        () -> new StateConflict("problem.session-without-members"));
    }

    /** @param modes by seat; omitted seats stay unchanged */
    @Transactional
    public void execute(UUID id, Map<UUID, AttendanceMode> modes) {
        record(
                permitted(id),
                modes.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, it -> AttendanceChoice.of(it.getValue(), false))));
    }

    /** Like {@link #execute}, for a command that has locked the session and checked the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void record(Session session, Map<UUID, AttendanceChoice> modes) {
        if (note(session, modes)) {
            process.attended(session.id());
        }
    }

    /** For the task that begins the session. The caller completes it with the returned variables. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Object> byTask(UUID id, Map<UUID, AttendanceChoice> modes) {
        note(permitted(id), modes);
        return process.facts(id);
    }

    private Session permitted(UUID id) {
        SessionContext context = access.lockContext(id);
        permission(context).require();
        return context.session();
    }

    /** Returns the seats with today's holders and substitutes, as the form lists them. */
    public List<SessionSeat> seats(Session session) {
        return session.seats().isEmpty() ? sessionSeatUpdater.currentSeats(session.body()) : session.seats();
    }

    /** Records the attendance and returns true if that begins the session. */
    private boolean note(Session session, Map<UUID, AttendanceChoice> modes) {
        UUID id = session.id();
        boolean begins = session.status() == SessionStatus.CONVENED;
        List<SessionSeat> before = seats(session);
        Instant now = clock.instant();
        List<SessionSeat> after = new ArrayList<>();
        for (SessionSeat seat : before) {
            AttendanceChoice choice = modes.getOrDefault(seat.seat(), seat.choice());
            requirePossible(seat, choice.mode());
            rejectSecretaryAsChair(session, seat, choice.mode());
            after.add(seat.attending(choice, now));
        }
        if (begins) {
            requireDue(session, after);
            writer.start(id, now);
            writer.attend(id, after);
            auditLog.opened(session, after, now);
            officers.assign(session, after, Map.of(), now);
            return true;
        }
        changed(session, before, after);
        return false;
    }

    private void changed(Session session, List<SessionSeat> before, List<SessionSeat> after) {
        List<SessionSeat> moved = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            if (!before.get(i).equals(after.get(i))) {
                moved.add(after.get(i));
                auditLog.attended(session, before.get(i), after.get(i));
            }
        }
        if (moved.isEmpty()) {
            return;
        }
        writer.attend(session.id(), moved);
        officers.assign(session, after, Map.of(), clock.instant());
        session.openPoint()
                .map(AgendaPoint::round)
                .ifPresent(round -> noteAttendance.execute(round, Session.presentBySeat(after)));
    }

    private static void requirePossible(SessionSeat seat, AttendanceMode mode) {
        boolean possible = switch (mode) {
            case ABSENT -> true;
            case SUBSTITUTE -> seat.substitute() != null;
            case IN_PERSON, REMOTE -> seat.holder() != null;
        };
        if (!possible) {
            throw new StateConflict("problem.cannot-attend." + mode, seat.institution());
        }
    }

    /** Two different people sign the minutes, so the session's secretary may not attend as the chair's substitute. */
    private static void rejectSecretaryAsChair(Session session, SessionSeat seat, AttendanceMode mode) {
        if (seat.position() == Position.CHAIR
                && mode == AttendanceMode.SUBSTITUTE
                && session.currentSecretary().equals(seat.substitute())) {
            throw new StateConflict("problem.secretary-presides");
        }
    }

    private void requireDue(Session session, List<SessionSeat> seats) {
        boolean early = session.isEarly(clock.instant());
        boolean everybody = seats.stream().allMatch(it -> it.holder() == null || it.present());
        if (early && !everybody) {
            throw new StateConflict("problem.session-early", dateFormatter.moment(session.planned()));
        }
    }
}
