package org.hito.council.session;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.body.Seat;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Writes the audit entries about a council session to the audit log of its council. Ballots and results are logged
 * separately, by {@code CouncilAuditWriter}.
 */
@Component
public class SessionAuditWriter {

    private final AuditLog auditLog;

    SessionAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    public void convened(Session session) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_CONVENED)
                .with("mode", session.mode().name())
                .with("place", session.place())
                .with("notice", session.notice())
                .with("secretary", session.secretary().toString())
                .with("secondCall", session.secondCall())
                .with("sessionType", session.formalities().typeName())
                .with("convenedAt", session.convenedAt().toString())
                .with(
                        "agenda",
                        session.agenda().stream().map(SessionAuditWriter::point).toList()));
    }

    public void moved(Session before, Session after, @Nullable String urgency) {
        auditLog.record(of(after, CouncilAuditEvents.SESSION_MOVED)
                .with("from", before.planned().toString())
                .with("grounds", urgency));
    }

    public void opened(Session session, List<SessionSeat> seats, Instant at) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_OPENED)
                .with("present", seats.stream().filter(SessionSeat::present).count())
                .with("seats", seats.size())
                .with("roll", seats.stream().map(SessionAuditWriter::seat).toList())
                .with("holders", holders(seats))
                .with("startedAt", at.toString()));
    }

    public void seatsChanged(Session session, List<SessionSeat> seats) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_SEATS_CHANGED)
                .with("roll", seats.stream().map(SessionAuditWriter::seat).toList())
                .with("holders", holders(seats)));
    }

    private static List<String> holders(List<SessionSeat> seats) {
        return seats.stream().map(it -> it.seat() + " " + it.holder()).sorted().toList();
    }

    public void attendanceCorrected(
            Session session, SessionSeat before, SessionSeat after, List<SessionSeat> seats, String grounds) {
        auditLog.record(of(session, CouncilAuditEvents.ATTENDANCE_CORRECTED)
                .with("seat", after.seat().toString())
                .with("institution", after.institution())
                .changed("mode", before.mode().name(), after.mode().name())
                .with("remote", isRemote(after))
                .with("grounds", grounds)
                .with("roll", seats.stream().map(SessionAuditWriter::seat).toList()));
    }

    private static boolean isRemote(SessionSeat seat) {
        List<AttendancePeriod> stays = seat.attendancePeriods();
        return !stays.isEmpty() && stays.getLast().remote();
    }

    public void relocated(Session session, SessionMode mode, String place) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_RELOCATED)
                .with("mode", mode.name())
                .with("place", place));
    }

    /** Records that a member arrived, left or is now represented by a substitute. */
    public void attended(Session session, SessionSeat before, SessionSeat after) {
        auditLog.record(of(session, event(after))
                .with("seat", after.seat().toString())
                .with("institution", after.institution())
                .with("person", text(after.person()))
                .with("remote", isRemote(after))
                .changed(
                        "mode", before.currentMode().name(), after.currentMode().name()));
    }

    public void officeChanged(Session session, Office office, Officers officers) {
        UUID person = officers.current(office).orElse(null);
        String event = office == Office.CHAIR
                ? CouncilAuditEvents.SESSION_CHAIR_NAMED
                : CouncilAuditEvents.SESSION_SECRETARY_NAMED;
        auditLog.record(of(session, person == null ? CouncilAuditEvents.SESSION_OFFICE_ENDED : event)
                .with(
                        "person",
                        text(person == null ? session.officers().current(office).orElse(null) : person))
                .with(
                        "officers",
                        officers.terms().stream().map(SessionAuditWriter::term).toList()));
    }

    private static Map<String, @Nullable Object> term(OfficerTerm term) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("office", term.office().name());
        values.put("person", term.person().toString());
        values.put("acting", term.acting());
        values.put("from", term.from().toString());
        values.put("until", text(term.until()));
        return values;
    }

    private static String event(SessionSeat after) {
        return switch (after.currentMode()) {
            case IN_PERSON, REMOTE -> CouncilAuditEvents.SESSION_JOINED;
            case SUBSTITUTE -> CouncilAuditEvents.SESSION_REPRESENTED;
            case ABSENT -> CouncilAuditEvents.SESSION_LEFT;
        };
    }

    public void pointOpened(Session session, AgendaPoint point, UUID round, int present, int needed, boolean quorum) {
        auditLog.record(
                of(session, point, quorum ? CouncilAuditEvents.POINT_OPENED : CouncilAuditEvents.POINT_WITHOUT_QUORUM)
                        .with("round", round.toString())
                        .with("present", present)
                        .with("needed", needed));
    }

    /** Records that an information-only item was opened, without a round. */
    public void informationalPointOpened(Session session, AgendaPoint point, int present) {
        auditLog.record(of(session, point, CouncilAuditEvents.POINT_TAKEN_UP).with("present", present));
    }

    public void noted(Session session, AgendaPoint point) {
        auditLog.record(of(session, point, CouncilAuditEvents.POINT_HEARD));
    }

    public void arranged(Session session, List<AgendaPoint> agenda) {
        auditLog.record(of(session, CouncilAuditEvents.AGENDA_ARRANGED)
                .with("agenda", agenda.stream().map(SessionAuditWriter::slot).toList()));
    }

    public void document(Session session, AgendaPoint point, AgendaDocument document, String event) {
        auditLog.record(of(session, point, event)
                .with("name", document.name())
                .evidence(Map.of(document.id().toString(), document.sha256())));
    }

    public void guest(Session session, AgendaPoint point, String name, String event) {
        auditLog.record(of(session, point, event).with("name", name));
    }

    public void apologies(Session session, Seat seat, boolean comes, @Nullable String grounds) {
        auditLog.record(of(session, comes ? CouncilAuditEvents.APOLOGIES_TAKEN_BACK : CouncilAuditEvents.APOLOGIES_SENT)
                .with("seat", seat.id().toString())
                .with("institution", seat.institution())
                .with("grounds", grounds));
    }

    private static Map<String, @Nullable Object> slot(AgendaPoint point) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("number", point.number());
        values.put("title", point.title());
        values.put("presenter", point.slot().presenter());
        values.put("minutes", point.slot().minutes());
        return values;
    }

    public void pointEnded(Session session, AgendaPoint point, AgendaStatus status) {
        auditLog.record(of(session, point, CouncilAuditEvents.POINT_ENDED).with("status", status.name()));
    }

    public void added(Session session, AgendaPoint point, @Nullable String urgency) {
        auditLog.record(of(session, point, CouncilAuditEvents.POINT_ADDED).with("grounds", urgency));
    }

    public void leftOut(Session session, AgendaPoint point, @Nullable String grounds, boolean writtenVote) {
        auditLog.record(of(session, point, CouncilAuditEvents.POINT_LEFT_OUT)
                .with("grounds", grounds)
                .with("writtenVote", writtenVote));
    }

    public void objected(Session session, AgendaPoint point, SessionSeat seat, String objection) {
        auditLog.record(of(session, point, CouncilAuditEvents.HAND_OBJECTED)
                .with("seat", seat.seat().toString())
                .with("institution", seat.institution())
                .with("grounds", objection));
    }

    public void formalities(Session session, Formalities formalities, String event) {
        auditLog.record(of(session, event)
                .with("sessionType", formalities.typeName())
                .with("agendaApproved", formalities.agendaApproved()));
    }

    public void remarked(Session session, SessionRemark remark) {
        UUID member = remark.member();
        AuditEntry entry = member == null
                ? of(session, CouncilAuditEvents.SESSION_REMARKED)
                : of(session, CouncilAuditEvents.SESSION_REMARKED_FOR).with("person", member.toString());
        auditLog.record(entry.with("text", remark.text()));
    }

    public void cancelled(Session session, String grounds, Instant at) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_CANCELLED)
                .with("grounds", grounds)
                .with("endedAt", at.toString()));
    }

    public void closed(Session session) {
        auditLog.record(of(session, CouncilAuditEvents.SESSION_CLOSED)
                .with(
                        "agenda",
                        session.agenda().stream().map(SessionAuditWriter::point).toList())
                .with(
                        "roll",
                        session.seats().stream().map(SessionAuditWriter::seat).toList())
                .with("endedAt", text(session.ended())));
    }

    private static AuditEntry of(Session session, AgendaPoint point, String event) {
        return of(session, event)
                .with("number", point.number())
                .with("title", point.title())
                .with("item", point.item().toString());
    }

    private static AuditEntry of(Session session, String event) {
        return AuditEntry.of(AuditStream.body(session.body()), event)
                .with("session", session.id().toString())
                .with("body", session.body().toString())
                .with("planned", session.planned().toString());
    }

    private static Map<String, @Nullable Object> point(AgendaPoint point) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("number", point.number());
        values.put("title", point.title());
        values.put("item", point.item().toString());
        values.put("status", point.status().name());
        values.put("round", text(point.round()));
        return values;
    }

    private static Map<String, @Nullable Object> seat(SessionSeat seat) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("seat", seat.seat().toString());
        values.put("institution", seat.institution());
        values.put("position", seat.position().name());
        values.put("substitute", text(seat.substitute()));
        values.put("person", text(seat.person()));
        values.put("mode", seat.mode().name());
        values.put("arrived", text(seat.arrived()));
        values.put("left", text(seat.gone()));
        return values;
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString();
    }
}
