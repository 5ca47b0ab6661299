package org.hito.council.agenda;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.session.SessionList;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.team.TeamAgenda;
import org.hito.council.session.team.TeamAgendas;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists when and where councils meet next. An initiative's team sees this for the council that decides on its initiative,
 * even though it may not open the whole session.
 */
@Component
public class SessionSchedule {

    private static final int LIMIT = 10;

    private static final String SESSIONS = """
            SELECT s.id, s.body, b.name AS council, s.planned, s.place, s.mode, s.status, coalesce(%1$s, false) AS readable,
                   EXISTS (%3$s) AS own_items
            FROM council_session s JOIN council_body b ON b.id = s.body
            WHERE s.status <> 'CANCELLED' AND (%1$s OR EXISTS (
              SELECT 1 FROM initiative_view i JOIN %2$s t ON t.initiative = i.id AND t.person = :person
              WHERE i.body = s.body AND i.status <> 'CLOSED' OFFSET 0))
            """.formatted(SessionList.SEEN, Team.TODAY, TeamAgendas.OWN_INITIATIVES);

    /** Finds the sessions from the initiative's matters, so that no other agenda is read. */
    private static final String WITH_MATTERS = """
            s.id = ANY (ARRAY(SELECT p.session FROM council_item i JOIN council_session_point p ON p.item = i.id WHERE i.initiative = :initiative))
            """;

    /**
     * @param readable whether the current user may open the whole session
     * @param ownItems whether the agenda has a matter of one of the user's teams
     */
    public record Entry(
            UUID id,
            UUID body,
            String council,
            Instant planned,
            String place,
            SessionMode mode,
            SessionStatus status,
            boolean readable,
            boolean ownItems) {

        public Entry {
            place = readable ? place : TeamAgenda.publicPlace(mode, place);
        }
    }

    private final JdbcClient jdbc;
    private final SessionList sessions;
    private final CommunityCalendar calendar;

    SessionSchedule(JdbcClient jdbc, SessionList sessions, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.calendar = calendar;
    }

    /** The next sessions of all councils, earliest first. */
    public List<Entry> upcoming() {
        return select("(s.status = 'OPEN' OR s.status = 'CONVENED' AND s.planned >= :today) ORDER BY s.planned, s.id")
                .param("today", Timestamp.from(calendar.startOf(calendar.today())))
                .query(Rows.of(Entry.class))
                .list();
    }

    /** Of a council's latest sessions, those that the current user may not open. */
    public List<Entry> restricted(UUID body) {
        return select("s.body = :body ORDER BY s.planned DESC, s.id DESC")
                .param("body", body)
                .query(Rows.of(Entry.class))
                .list()
                .stream()
                .filter(entry -> !entry.readable())
                .toList();
    }

    /** The latest sessions with a matter of the initiative, if the current user is on its team. */
    public List<Entry> withMattersOf(UUID initiative) {
        return select(WITH_MATTERS + " AND :initiative IN (" + TeamAgendas.OWN_INITIATIVES
                        + ") ORDER BY s.planned DESC, s.id DESC")
                .param("initiative", initiative)
                .query(Rows.of(Entry.class))
                .list();
    }

    private JdbcClient.StatementSpec select(String conditionAndOrder) {
        return sessions.bind(jdbc.sql(SESSIONS + " AND " + conditionAndOrder + " LIMIT " + LIMIT));
    }
}
