package org.hito.council.agenda;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.council.session.SessionStatus;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the next session of each council or committee. Its date may be shown to anyone waiting for a decision, although
 * fewer users can see the session itself.
 */
@Component
public class NextSessions {

    /** @param items the undecided matters on its agenda */
    public record Next(UUID id, UUID body, Instant planned, SessionStatus status, List<UUID> items) {}

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    NextSessions(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    /** By body. A body with no convened session is omitted. */
    public Map<UUID, Next> of(Collection<UUID> bodies) {
        return jdbc
                .sql("""
                        SELECT DISTINCT ON (s.body) s.id, s.body, s.planned, s.status,
                          ARRAY(SELECT p.item FROM council_session_point p
                            WHERE p.session = s.id AND p.status IN ('WAITING', 'OPEN') ORDER BY p.number) AS items
                        FROM council_session s
                        WHERE s.body = ANY (?) AND (s.status = 'OPEN' OR (s.status = 'CONVENED' AND s.planned >= ?))
                        ORDER BY s.body, s.planned, s.id
                        """)
                .params(bodies.toArray(UUID[]::new), Timestamp.from(calendar.startOf(calendar.today())))
                .query(Rows.of(Next.class))
                .list()
                .stream()
                .collect(Collectors.toMap(Next::body, Function.identity()));
    }
}
