package org.hito.council.session;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what a session's projector shows, and on whom the chair has ruled for it. */
@Component
public class ProjectionTable {

    private final JdbcClient jdbc;

    ProjectionTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The point that is open, presented or was last treated. Empty while the agenda is shown. */
    public Optional<AgendaPoint> shown(Session session) {
        if (session.status() != SessionStatus.OPEN) {
            return Optional.empty();
        }
        return session.openPoint()
                .or(() -> jdbc.sql("SELECT number FROM council_session_projection WHERE session = ?")
                        .param(session.id())
                        .query(Integer.class)
                        .optional()
                        .flatMap(number -> session.agenda().stream()
                                .filter(it -> it.number() == number)
                                .findFirst())
                        .filter(it -> it.status() == AgendaStatus.WAITING
                                || (it.round() != null && it.status() != AgendaStatus.LEFT_OUT)));
    }

    /** A ruling ends when another point is shown, because whoever left may have come back. */
    public void show(UUID session, int number) {
        jdbc.sql("""
                INSERT INTO council_session_projection (session, number) VALUES (?, ?)
                ON CONFLICT (session) DO UPDATE SET number = EXCLUDED.number, cleared = '{}'
                WHERE council_session_projection.number <> EXCLUDED.number
                """).params(session, number).update();
    }

    public void showAgenda(UUID session) {
        jdbc.sql("DELETE FROM council_session_projection WHERE session = ?")
                .param(session)
                .update();
    }

    public List<String> cleared(UUID session, int number) {
        return jdbc.sql("SELECT unnest(cleared) FROM council_session_projection WHERE session = ? AND number = ?")
                .params(session, number)
                .query((row, _) -> row.getString(1))
                .list();
    }

    public void clear(UUID session, int number, String visit) {
        show(session, number);
        jdbc.sql("UPDATE council_session_projection SET cleared = array_append(cleared, ?) WHERE session = ?")
                .params(visit, session)
                .update();
    }
}
