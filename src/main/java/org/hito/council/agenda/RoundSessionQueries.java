package org.hito.council.agenda;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.SessionPresence;
import org.hito.council.session.Office;
import org.hito.council.session.OfficerTerm;
import org.hito.council.session.Officers;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.team.TeamAgendas;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Looks up facts about the council session in which a vote takes place, such as who is present. Each takes one small
 * SQL query.
 */
@Component
class RoundSessionQueries implements SessionLookup {

    private final JdbcClient jdbc;
    private final SessionAccess access;
    private final TeamAgendas teamAgendas;

    RoundSessionQueries(JdbcClient jdbc, SessionAccess access, TeamAgendas teamAgendas) {
        this.jdbc = jdbc;
        this.access = access;
        this.teamAgendas = teamAgendas;
    }

    @Override
    public boolean isOpen(UUID item) {
        return isAny("SELECT count(*) > 0 FROM council_session_point WHERE item = ? AND status = 'OPEN'", item);
    }

    @Override
    public boolean isOnAgenda(UUID item) {
        return isAny("""
                SELECT only_in_session OR EXISTS (SELECT 1 FROM council_session_point WHERE item = i.id AND status = 'WAITING')
                FROM council_item i WHERE id = ?
                """, item);
    }

    @Override
    public boolean isPresent(UUID round, UUID seat, UUID person) {
        return isAny("""
                SELECT count(*) > 0 FROM council_session_point p JOIN council_session_seat s ON s.session = p.session
                WHERE p.round = ? AND s.seat = ? AND s.person = ? AND s.arrived IS NOT NULL AND s.gone IS NULL
                """, round, seat, person);
    }

    @Override
    public Optional<UUID> of(UUID round, UUID item) {
        return jdbc.sql("""
                        SELECT session FROM council_session_point
                        WHERE round = ? OR (item = ? AND status IN ('WAITING', 'OPEN')) LIMIT 1
                        """).params(round, item).query(UUID.class).optional();
    }

    @Override
    public Optional<SessionPresence> presence(UUID round) {
        List<SeatInRoom> seats = RequestCache.read(
                new RoomOf(round),
                () -> jdbc.sql("""
                        SELECT m.officers, s.seat, CASE WHEN s.gone IS NULL THEN s.person END AS person
                        FROM council_session_point p JOIN council_session m ON m.id = p.session
                        JOIN council_session_seat s ON s.session = m.id
                        WHERE p.round = ? AND m.officers <> '[]'
                        """)
                        .param(round)
                        .query(Rows.of(SeatInRoom.class))
                        .list());
        Map<UUID, UUID> sitting = seats.stream()
                .filter(it -> it.person() != null)
                .collect(Collectors.toMap(SeatInRoom::seat, it -> Objects.requireNonNull(it.person())));
        return seats.stream()
                .findFirst()
                .map(it -> new SessionPresence(
                        new Officers(it.officers()).current(Office.CHAIR).orElse(null), sitting));
    }

    private record RoomOf(UUID round) {}

    private record SeatInRoom(
            List<OfficerTerm> officers, UUID seat, @Nullable UUID person) {}

    @Override
    public boolean hasHands(UUID round) {
        return isAny("""
                SELECT count(*) > 0 FROM council_session_point p
                JOIN council_session_hand h ON h.session = p.session AND h.number = p.number WHERE p.round = ?
                """, round);
    }

    @Override
    public boolean isSeen(UUID session) {
        return access.sees(session) || teamAgendas.hasOwnItems(session);
    }

    private boolean isAny(String sql, UUID... ids) {
        return jdbc.sql(sql).params((Object[]) ids).query(Boolean.class).single();
    }
}
