package org.hito.council.session;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads sessions with their seats, agendas and remarks. Lock a session before changing it. */
@Component
public class SessionTable {

    private static final Rows<SessionSeat> SEAT = Rows.of(SessionSeat.class);
    private static final Rows<ShownHand> HAND = Rows.of(ShownHand.class);
    private static final Rows<SessionRemark> REMARK = Rows.of(SessionRemark.class);
    private static final Rows<Officers> OFFICERS = Rows.of(Officers.class);

    private final JdbcClient jdbc;

    SessionTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Session> find(UUID id) {
        return all(List.of(id)).stream().findFirst();
    }

    public Session get(UUID id) {
        return find(id).orElseThrow(() -> new NotFound("problem.session-not-found"));
    }

    @SuppressWarnings("ReturnValueIgnored")
    public // only checks and locks the row; it is read next
    Session lock(UUID id) {
        jdbc.sql("SELECT id FROM council_session WHERE id = ? FOR UPDATE")
                .param(id)
                .query(UUID.class)
                .optional()
                .orElseThrow(() -> new NotFound("problem.session-not-found"));
        return get(id);
    }

    /** The matters of all the session's points, including those that its agenda omits. */
    public List<UUID> everListed(UUID session) {
        return jdbc.sql("SELECT item FROM council_session_point WHERE session = ?")
                .param(session)
                .query(UUID.class)
                .list();
    }

    List<UUID> secretariesOf(UUID body) {
        return jdbc.sql("""
                        SELECT DISTINCT t.person FROM initiative_view i
                        JOIN hito_past.team_today t ON t.initiative = i.id AND t.role = 'SECRETARY'
                        WHERE i.body = ? ORDER BY t.person
                        """).param(body).query(UUID.class).list();
    }

    public List<Session> lockOpenOf(UUID body) {
        return lockOpen("body = ?", body);
    }

    /** The open sessions in which the person holds or held an office. */
    public List<Session> lockOpenRunBy(UUID person) {
        return lockOpen("strpos(officers, ?) > 0", person.toString());
    }

    public List<Session> lockConvenedWithSecretary(UUID person) {
        return all(jdbc.sql(
                        "SELECT id FROM council_session WHERE status = 'CONVENED' AND secretary = ? AND secretary_left IS NOT TRUE ORDER BY id FOR UPDATE")
                .param(person)
                .query(UUID.class)
                .list());
    }

    public void markSecretaryLeft(UUID session) {
        jdbc.sql("UPDATE council_session SET secretary_left = true WHERE id = ?")
                .param(session)
                .update();
    }

    boolean hasSecretaryLeft(UUID session) {
        return RequestCache.read(
                new SecretaryLeft(session),
                () -> jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_session WHERE id = ? AND secretary_left)")
                        .param(session)
                        .query(Boolean.class)
                        .single());
    }

    private record SecretaryLeft(UUID session) {}

    public List<UUID> bodiesInSession() {
        return jdbc.sql("SELECT DISTINCT body FROM council_session WHERE status = 'OPEN'")
                .query((row, n) -> row.getObject(1, UUID.class))
                .list();
    }

    private List<Session> lockOpen(String condition, Object value) {
        return all(jdbc.sql("SELECT id FROM council_session WHERE status = 'OPEN' AND " + condition
                        + " ORDER BY id FOR UPDATE")
                .param(value)
                .query(UUID.class)
                .list());
    }

    List<Session> all(List<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        UUID[] wanted = ids.toArray(UUID[]::new);
        Parts parts = new Parts(seats(wanted), agenda(wanted, hands(wanted)), remarks(wanted));
        return jdbc.sql(
                        "SELECT *, officers AS terms FROM council_session WHERE id = ANY (?) ORDER BY planned DESC, id DESC")
                .param(wanted)
                .query((row, n) -> session(row, parts))
                .list();
    }

    /**
     * The child rows of sessions, by session id. They are read in separate queries, so that a caller never needs two
     * connections.
     */
    private record Parts(
            Map<UUID, List<SessionSeat>> seats,
            Map<UUID, List<AgendaPoint>> agenda,
            Map<UUID, List<SessionRemark>> remarks) {}

    private record Place(UUID session, int point) {}

    private static Session session(ResultSet row, Parts parts) throws SQLException {
        UUID id = uuid(row, "id");
        return new Session(
                id,
                uuid(row, "body"),
                uuid(row, "secretary"),
                StoredEnum.of(SessionMode.class, row.getString("mode")),
                row.getString("place"),
                row.getString("notice"),
                row.getBoolean("second_call"),
                uuid(row, "convened_by"),
                row.getTimestamp("convened_at").toInstant(),
                row.getTimestamp("planned").toInstant(),
                row.getInt("minutes"),
                StoredEnum.of(SessionStatus.class, row.getString("status")),
                instant(row, "started"),
                instant(row, "ended"),
                row.getObject("ended_by", UUID.class),
                row.getString("grounds"),
                parts.seats().getOrDefault(id, List.of()),
                parts.agenda().getOrDefault(id, List.of()),
                parts.remarks().getOrDefault(id, List.of()),
                row.getInt("revision"),
                OFFICERS.mapRow(row, 0),
                new Formalities(
                        row.getString("type") == null ? null : StoredEnum.of(SessionType.class, row.getString("type")),
                        row.getBoolean("agenda_approved")));
    }

    private Map<UUID, List<SessionSeat>> seats(UUID[] sessions) {
        return grouped(
                "SELECT * FROM council_session_seat WHERE session = ANY (?) ORDER BY session, ordinal",
                sessions,
                row -> uuid(row, "session"),
                row -> SEAT.mapRow(row, 0));
    }

    private Map<UUID, List<AgendaPoint>> agenda(UUID[] sessions, Map<Place, List<ShownHand>> hands) {
        return grouped(
                """
                SELECT p.*, i.title, i.kind, i.initiative, i.only_in_session, i.hearing IS NOT NULL AS heard,
                  row_number() OVER (PARTITION BY p.session ORDER BY p.last, coalesce(p.place, p.number), p.number) AS stands
                FROM council_session_point p JOIN council_item i ON i.id = p.item
                WHERE p.session = ANY (?) AND p.omitted IS NOT TRUE ORDER BY p.session, stands
                """,
                sessions,
                row -> uuid(row, "session"),
                row -> new AgendaPoint(
                        row.getInt("number"),
                        uuid(row, "item"),
                        row.getString("title"),
                        StoredEnum.of(ItemKind.class, row.getString("kind")),
                        row.getObject("initiative", UUID.class),
                        row.getBoolean("only_in_session"),
                        StoredEnum.of(AgendaStatus.class, row.getString("status")),
                        row.getObject("round", UUID.class),
                        row.getInt("present"),
                        row.getInt("needed"),
                        row.getString("grounds"),
                        hands.getOrDefault(new Place(uuid(row, "session"), row.getInt("number")), List.of()),
                        new AgendaPoint.Slot(
                                row.getInt("stands"),
                                row.getBoolean("heard"),
                                row.getBoolean("last"),
                                row.getString("presenter"),
                                row.getObject("minutes", Integer.class))));
    }

    private Map<Place, List<ShownHand>> hands(UUID[] sessions) {
        return grouped(
                """
                SELECT h.* FROM council_session_hand h
                JOIN council_session_seat s ON s.session = h.session AND s.seat = h.seat
                WHERE h.session = ANY (?) ORDER BY s.ordinal
                """,
                sessions,
                row -> new Place(uuid(row, "session"), row.getInt("number")),
                row -> HAND.mapRow(row, 0));
    }

    private Map<UUID, List<SessionRemark>> remarks(UUID[] sessions) {
        return grouped(
                "SELECT *, person AS by FROM council_session_remark WHERE session = ANY (?) ORDER BY at, id",
                sessions,
                row -> uuid(row, "session"),
                row -> REMARK.mapRow(row, 0));
    }

    private interface Read<T> {
        T of(ResultSet row) throws SQLException;
    }

    private <K, V> Map<K, List<V>> grouped(String sql, UUID[] sessions, Read<K> key, Read<V> value) {
        Map<K, List<V>> all = new HashMap<>();
        jdbc.sql(sql).param(sessions).query(row -> {
            all.computeIfAbsent(key.of(row), it -> new ArrayList<>()).add(value.of(row));
        });
        return all;
    }

    private static UUID uuid(ResultSet row, String column) throws SQLException {
        return row.getObject(column, UUID.class);
    }

    private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        Timestamp at = row.getTimestamp(column);
        return at == null ? null : at.toInstant();
    }
}
