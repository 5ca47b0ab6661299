package org.hito.dashboard.calendar;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.session.SessionList;
import org.hito.dashboard.calendar.Dated.Kind;
import org.hito.initiative.Team;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Sessions that the acting person sees, and when and where the bodies meet that decide about that person's initiatives. Who waits for a
 * council knows its day; the session itself, with its agenda and papers, is seen by fewer.
 */
@Component
class CouncilDays {

    private static final String DAYS =
            """
            SELECT *, %2$s AS seen FROM (
              SELECT s.id, s.body, s.secretary, s.secretary_left, s.planned, s.minutes, b.name || ', ' || s.place AS title, s.ended IS NOT NULL AS over,
                row_number() OVER (PARTITION BY span.first ORDER BY s.planned, b.name || ', ' || s.place COLLATE "C", s.id) AS number
              FROM council_session_view s JOIN council_body_view b ON b.id = s.body JOIN %1$s ON s.planned >= span.begins AND s.planned < span.ends
              WHERE s.planned >= (:begins::timestamptz[])[1] AND s.status <> 'CANCELLED' AND (%2$s OR s.body = ANY (ARRAY(
                SELECT DISTINCT i.body FROM initiative_view i JOIN %3$s t ON t.initiative = i.id AND t.person = :person WHERE i.status <> 'CLOSED')))) s
            WHERE number <= :most
            """
                    .formatted(DaysAsked.SPANS, SessionList.SEEN, Team.TODAY);

    /** @param minutes how long it is planned to last */
    record Meeting(UUID id, UUID body, Instant planned, int minutes, String title, boolean over, boolean seen) {}

    private final JdbcClient jdbc;
    private final SessionList sessions;
    private final CommunityCalendar calendar;

    CouncilDays(JdbcClient jdbc, SessionList sessions, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.calendar = calendar;
    }

    Stream<Dated> of(DaysAsked days) {
        return days.bind(sessions.bind(jdbc.sql(DAYS)), calendar).query(Rows.of(Meeting.class)).list().stream()
                .map(this::dated);
    }

    /** One that is not seen leads to its body. */
    private Dated dated(Meeting it) {
        return new Dated(
                Kind.SESSION,
                it.id().toString(),
                calendar.dayOf(it.planned()),
                it.planned(),
                it.planned().plus(Duration.ofMinutes(it.minutes())),
                it.title(),
                it.seen() ? "/sessions/" + it.id() : "/bodies/" + it.body(),
                it.over());
    }
}
