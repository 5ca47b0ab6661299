package org.hito.council.session;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Writes changes to sessions, updating only what changed. */
@Component
public class SessionWriter {

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final ProjectionTable projection;

    SessionWriter(JdbcTemplate jdbc, JsonMapper json, ProjectionTable projection) {
        this.jdbc = jdbc;
        this.json = json;
        this.projection = projection;
    }

    public void add(Session session) {
        jdbc.update(
                """
                INSERT INTO council_session (id, body, secretary, mode, place, notice, second_call, convened_by, convened_at,
                  planned, minutes, status, type) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                """,
                session.id(),
                session.body(),
                session.secretary(),
                session.mode().name(),
                session.place(),
                session.notice(),
                session.secondCall(),
                session.convenedBy(),
                Timestamp.from(session.convenedAt()),
                Timestamp.from(session.planned()),
                session.minutes(),
                session.status().name(),
                session.formalities().typeName());
        add(session.id(), session.agenda());
    }

    public void add(UUID session, List<AgendaPoint> points) {
        jdbc.batchUpdate(
                """
                INSERT INTO council_session_point (session, number, item, status, last, presenter, minutes)
                VALUES (?, ?, ?, ?, ?, ?, ?)
                """,
                points.stream()
                        .map(it -> new Object[] {
                            session,
                            it.number(),
                            it.item(),
                            it.status().name(),
                            it.slot().last(),
                            it.slot().presenter(),
                            it.slot().minutes()
                        })
                        .toList());
    }

    /** Stores the order of the agenda, and each item's presenter and duration. */
    public void arrange(UUID session, List<AgendaPoint> agenda) {
        jdbc.batchUpdate(
                "UPDATE council_session_point SET place = ?, presenter = ?, minutes = ? WHERE session = ? AND number = ?",
                agenda.stream()
                        .map(it -> new Object[] {
                            it.place(), it.slot().presenter(), it.slot().minutes(), session, it.number()
                        })
                        .toList());
    }

    /** Opens an information-only item and stores how many seats are present. */
    public void openWithoutVote(UUID session, int number, int present) {
        projection.show(session, number);
        jdbc.update(
                "UPDATE council_session_point SET status = 'OPEN', present = ? WHERE session = ? AND number = ?",
                present,
                session,
                number);
    }

    public void officers(UUID session, Officers officers) {
        jdbc.update("UPDATE council_session SET officers = ? WHERE id = ?", officers.json(), session);
    }

    public void revised(UUID session) {
        jdbc.update("UPDATE council_session SET revision = revision + 1 WHERE id = ?", session);
    }

    /** @param notice the description of how it was convened, including the note on rescheduling */
    public void moved(UUID session, Instant planned, String notice) {
        jdbc.update(
                "UPDATE council_session SET planned = ?, notice = ? WHERE id = ?",
                Timestamp.from(planned),
                notice,
                session);
    }

    public void relocated(UUID session, SessionMode mode, String place) {
        jdbc.update("UPDATE council_session SET mode = ?, place = ? WHERE id = ?", mode.name(), place, session);
    }

    public void start(UUID session, Instant at) {
        jdbc.update(
                "UPDATE council_session SET status = 'OPEN', started = ? WHERE id = ?", Timestamp.from(at), session);
    }

    public void attend(UUID session, Iterable<SessionSeat> seats) {
        for (SessionSeat seat : seats) {
            jdbc.update(
                    """
                    INSERT INTO council_session_seat
                      (session, seat, ordinal, position, institution, holder, substitute, mode, person, arrived, gone, stays)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                    ON CONFLICT (session, seat) DO UPDATE SET
                      mode = EXCLUDED.mode, person = EXCLUDED.person, arrived = EXCLUDED.arrived, gone = EXCLUDED.gone,
                      stays = EXCLUDED.stays, holder = EXCLUDED.holder, substitute = EXCLUDED.substitute
                    """,
                    session,
                    seat.seat(),
                    seat.ordinal(),
                    seat.position().name(),
                    seat.institution(),
                    seat.holder(),
                    seat.substitute(),
                    seat.mode().name(),
                    seat.person(),
                    timestamp(seat.arrived()),
                    timestamp(seat.gone()),
                    json.writeValueAsString(seat.stays()));
        }
    }

    public void point(UUID session, int number, AgendaStatus status) {
        if (status == AgendaStatus.OPEN) {
            projection.show(session, number);
        }
        jdbc.update(
                "UPDATE council_session_point SET status = ? WHERE session = ? AND number = ?",
                status.name(),
                session,
                number);
    }

    /** Sets the status of the open agenda item whose round ended; other items are unchanged. */
    public void ended(UUID item, AgendaStatus status) {
        jdbc.update(
                "UPDATE council_session_point SET status = ? WHERE item = ? AND status = 'OPEN'", status.name(), item);
    }

    public void leftOut(UUID session, int number, @Nullable String grounds) {
        jdbc.update(
                "UPDATE council_session_point SET status = 'LEFT_OUT', grounds = ? WHERE session = ? AND number = ?",
                grounds,
                session,
                number);
    }

    /** Takes a point that was left out off the agenda as it is shown. */
    public void omit(UUID session, int number) {
        jdbc.update(
                "UPDATE council_session_point SET omitted = true WHERE session = ? AND number = ?", session, number);
    }

    public void voted(UUID session, int number, UUID round, int present, int needed) {
        jdbc.update(
                "UPDATE council_session_point SET round = ?, present = ?, needed = ? WHERE session = ? AND number = ?",
                round,
                present,
                needed,
                session,
                number);
    }

    /** Recording a hand again clears any objection to the earlier one. */
    public void hand(UUID session, int number, ShownHand hand) {
        jdbc.update(
                """
                INSERT INTO council_session_hand (session, number, seat, vote, option, recorded_by, at) VALUES (?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (session, number, seat) DO UPDATE SET vote = EXCLUDED.vote, option = EXCLUDED.option, recorded_by = EXCLUDED.recorded_by,
                  at = EXCLUDED.at, objection = NULL, objected_at = NULL
                """,
                session,
                number,
                hand.seat(),
                hand.vote().name(),
                hand.option(),
                hand.recordedBy(),
                Timestamp.from(hand.at()));
    }

    public void objected(UUID session, int number, UUID seat, String objection, Instant at) {
        jdbc.update(
                "UPDATE council_session_hand SET objection = ?, objected_at = ? WHERE session = ? AND number = ? AND seat = ?",
                objection,
                Timestamp.from(at),
                session,
                number,
                seat);
    }

    public void formalities(UUID session, Formalities formalities) {
        jdbc.update(
                "UPDATE council_session SET type = ?, agenda_approved = ? WHERE id = ?",
                formalities.typeName(),
                formalities.agendaApproved(),
                session);
    }

    public void remark(UUID session, SessionRemark remark) {
        jdbc.update(
                "INSERT INTO council_session_remark (id, session, person, at, text, member, correction)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?)",
                UUID.randomUUID(),
                session,
                remark.by(),
                Timestamp.from(remark.at()),
                remark.text(),
                remark.member(),
                remark.correction() == null ? null : remark.correction().name());
    }

    public void end(UUID session, SessionStatus status, UUID by, @Nullable String grounds, Instant at) {
        jdbc.update(
                "UPDATE council_session SET status = ?, ended = ?, ended_by = ?, grounds = ? WHERE id = ?",
                status.name(),
                Timestamp.from(at),
                by,
                grounds,
                session);
    }

    private static @Nullable Timestamp timestamp(@Nullable Instant at) {
        return at == null ? null : Timestamp.from(at);
    }
}
