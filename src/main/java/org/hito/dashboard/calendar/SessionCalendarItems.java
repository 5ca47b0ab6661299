package org.hito.dashboard.calendar;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.session.SessionList;
import org.hito.council.session.SessionMode;
import org.hito.council.session.team.TeamAgenda;
import org.hito.council.session.team.TeamAgendas;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Loads calendar entries for the sessions that the current user may see, and for those of the bodies that decide on the
 * user's initiatives. A user who waits for a council may know its date, even without access to the session's agenda and
 * documents.
 */
@Component
class SessionCalendarItems {

    private static final String DAYS =
            """
            SELECT *, %2$s AS seen, EXISTS (%4$s) AS own_items FROM (
              SELECT s.id, s.body, s.secretary, s.secretary_left, s.planned, s.minutes, b.name AS council, s.place, s.mode, s.ended IS NOT NULL AS over,
                row_number() OVER (PARTITION BY span.first ORDER BY s.planned, b.name || ', ' || s.place COLLATE "C", s.id) AS number
              FROM council_session_view s JOIN council_body_view b ON b.id = s.body JOIN %1$s ON s.planned >= span.begins AND s.planned < span.ends
              WHERE s.planned >= (:begins::timestamptz[])[1] AND s.status <> 'CANCELLED' AND (%2$s OR s.body = ANY (ARRAY(
                SELECT DISTINCT i.body FROM initiative_view i JOIN %3$s t ON t.initiative = i.id AND t.person = :person WHERE i.status <> 'CLOSED')))) s
            WHERE number <= :most
            """.formatted(CalendarQuery.SPANS, SessionList.SEEN, Team.TODAY, TeamAgendas.OWN_INITIATIVES);

    /** @param minutes the planned duration */
    record Meeting(
            UUID id,
            UUID body,
            Instant planned,
            int minutes,
            String council,
            String place,
            SessionMode mode,
            boolean over,
            boolean seen,
            boolean ownItems) {}

    private final JdbcClient jdbc;
    private final SessionList sessions;
    private final CommunityCalendar calendar;

    SessionCalendarItems(JdbcClient jdbc, SessionList sessions, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.calendar = calendar;
    }

    Stream<CalendarItem> of(CalendarQuery days) {
        return days.bind(sessions.bind(jdbc.sql(DAYS)), calendar).query(Rows.of(Meeting.class)).list().stream()
                .map(this::toEntry);
    }

    /** A session of which the user may see nothing links to its body instead. */
    private CalendarItem toEntry(Meeting it) {
        String place = it.seen() ? it.place() : TeamAgenda.publicPlace(it.mode(), it.place());
        return new CalendarItem(
                Kind.SESSION,
                it.id().toString(),
                calendar.dayOf(it.planned()),
                it.planned(),
                it.planned().plus(Duration.ofMinutes(it.minutes())),
                place.isEmpty() ? it.council() : it.council() + ", " + place,
                it.seen() || it.ownItems() ? "/sessions/" + it.id() : "/bodies/" + it.body(),
                it.over());
    }
}
