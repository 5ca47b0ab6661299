package org.hito.council.body;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.SeatsOfPerson.HeldSeat;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to councils and committees, their seats and their members' terms. */
@Component
public class BodyTable {

    private static final Rows<Body> BODY = Rows.of(Body.class);

    private static final Rows<Seat> SEAT = Rows.of(Seat.class);

    private static final String SEATS = """
            SELECT s.id, s.body, s.ordinal,
              CASE WHEN c.seat IS NULL THEN s.position WHEN c.seat = s.id THEN 'CHAIR' ELSE 'MEMBER' END AS position, s.institution, s.sector, s.firm, t.holder, t.since, t.until, t.term_ends, t.post,
              u.person AS substitute_person, u.since AS substitute_since, u.until AS substitute_until
            FROM (SELECT * FROM council_seat WHERE retired_on IS NULL OR retired_on > :day) s
            LEFT JOIN LATERAL (SELECT seat, until FROM council_chair WHERE body = s.body AND since <= :day AND (until IS NULL OR until >= since)
              ORDER BY since DESC LIMIT 1) c ON c.until IS NULL OR c.until >= :day
            LEFT JOIN council_tenure t ON t.seat = s.id AND t.since <= :day AND (t.until IS NULL OR t.until >= :day)
            LEFT JOIN council_substitute u ON u.seat = s.id AND u.since <= :day AND (u.until IS NULL OR u.until >= :day)
            """;

    /** A query for who may vote for each seat on {@code :day}. Its columns are id, position, holder and substitute. */
    public static final String VOTERS = """
            SELECT id, position, CASE WHEN NOT EXISTS (%2$s held.holder) THEN holder END AS holder,
                   CASE WHEN NOT EXISTS (%2$s held.substitute_person) THEN substitute_person END AS substitute
            FROM (%1$s) held
            """.formatted(
            SEATS, "SELECT 1 FROM person_role_view p WHERE p.role IN ('ADMINISTRATOR', 'AUDITOR') AND p.person =");

    private static final String BODIES = """
            SELECT b.id, b.kind, b.name, b.initiative, b.demo, b.created_at, coalesce(b.former_names, '[]') AS former_names, b.retired_on,
              v.rule, v.version AS rule_version
            FROM council_body b CROSS JOIN LATERAL (
              SELECT rule, version FROM council_rule WHERE body = b.id AND (holds_from <= :day OR version = 1)
              ORDER BY version DESC LIMIT 1) v
            """;

    private final JdbcClient jdbc;

    BodyTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Body> all(LocalDate day) {
        return jdbc.sql(BODIES + " ORDER BY lower(b.name), b.id")
                .param("day", day)
                .query(BODY)
                .list();
    }

    public Body get(UUID id, LocalDate day) {
        return read(BODIES + " WHERE b.id = :id", id, day);
    }

    Map<UUID, String> names(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, name FROM council_body WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject("id", UUID.class), row.getString("name")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Locks the body, so that seats and rule change one after another. Rows that refer to it can still be added. */
    Body lock(UUID id, LocalDate day) {
        return read(BODIES + " WHERE b.id = :id FOR NO KEY UPDATE OF b", id, day);
    }

    private Body read(String sql, UUID id, LocalDate day) {
        return jdbc.sql(sql)
                .param("day", day)
                .param("id", id)
                .query(BODY)
                .optional()
                .orElseThrow(() -> new NotFound("problem.body-not-found"));
    }

    public List<Seat> seats(UUID body, LocalDate day) {
        return jdbc.sql(SEATS + " WHERE s.body = :body ORDER BY s.ordinal")
                .param("day", day)
                .param("body", body)
                .query(SEAT)
                .list();
    }

    /** These seats, and all seats of these bodies. */
    List<Seat> seats(Collection<UUID> seatsOrBodies, LocalDate day) {
        return jdbc.sql(SEATS + " WHERE s.id = ANY (:ids) OR s.body = ANY (:ids) ORDER BY s.ordinal")
                .param("day", day)
                .param("ids", seatsOrBodies.toArray(UUID[]::new))
                .query(SEAT)
                .list();
    }

    record ClosedAccount(UUID seat, UUID body, String name) {}

    /** The seats whose holder's account is closed. */
    List<ClosedAccount> closedAccounts(LocalDate day) {
        return jdbc.sql("SELECT s.id AS seat, s.body, p.display_name AS name FROM (" + SEATS
                        + ") s JOIN person_view p ON p.id = s.holder WHERE NOT p.enabled ORDER BY s.body, s.ordinal")
                .param("day", day)
                .query(ClosedAccount.class)
                .list();
    }

    private static final Rows<Held> HELD = Rows.of(Held.class);

    private record Held(UUID person, UUID seat, UUID body, String bodyName, String kind, String position) {

        HeldSeat asSeat() {
            return new HeldSeat(seat, body, bodyName, kind, position);
        }
    }

    /**
     * The seats that each person holds, or is a substitute for if the body's rule allows that. Uses the indexes on holders
     * and substitutes.
     */
    Map<UUID, List<HeldSeat>> heldBy(Collection<UUID> people, LocalDate day) {
        return jdbc
                .sql("WITH seats AS (" + SEATS + """
                        WHERE s.id = ANY (ARRAY(SELECT seat FROM council_tenure WHERE holder = ANY (:people)
                          UNION SELECT seat FROM council_substitute WHERE person = ANY (:people)))), bodies AS (
                        """ + BODIES + """
                        )
                        SELECT p.person, s.id AS seat, s.body, b.name AS body_name, b.kind,
                          CASE WHEN s.holder = p.person THEN s.position ELSE 'SUBSTITUTE' END AS position
                        FROM seats s JOIN bodies b ON b.id = s.body JOIN unnest(:people) AS p (person) ON s.holder = p.person
                          OR (s.substitute_person = p.person AND (b.rule::jsonb -> 'substitutes')::boolean)
                        ORDER BY s.body, s.ordinal
                        """)
                .param("day", day)
                .param("people", people.toArray(UUID[]::new))
                .query(HELD)
                .list()
                .stream()
                .collect(Collectors.groupingBy(Held::person, Collectors.mapping(Held::asSeat, Collectors.toList())));
    }

    Optional<Seat> seat(UUID seat, LocalDate day) {
        return jdbc.sql(SEATS + " WHERE s.id = :seat")
                .param("day", day)
                .param("seat", seat)
                .query(SEAT)
                .optional();
    }

    void add(Body body) {
        jdbc.sql("INSERT INTO council_body (id, kind, name, initiative, demo, created_at) VALUES (?, ?, ?, ?, ?, ?)")
                .param(body.id())
                .param(body.kind().name())
                .param(body.name())
                .param(body.initiative())
                .param(body.demo())
                .param(Timestamp.from(body.createdAt()))
                .update();
    }

    void add(Seat seat) {
        jdbc.sql(
                        "INSERT INTO council_seat (id, body, ordinal, position, institution, sector, firm) VALUES (?, ?, ?, ?, ?, ?, ?)")
                .param(seat.id())
                .param(seat.body())
                .param(seat.ordinal())
                .param(seat.position().name())
                .param(seat.institution())
                .param(seat.sector().name())
                .param(seat.firm())
                .update();
    }

    /** @param formerNames as JSON */
    void rename(UUID body, String name, String formerNames) {
        jdbc.sql("UPDATE council_body SET name = ?, former_names = ? WHERE id = ?")
                .params(name, formerNames, body)
                .update();
    }

    /** @param day null makes the body active again */
    void retire(UUID body, @Nullable LocalDate day) {
        jdbc.sql("UPDATE council_body SET retired_on = ? WHERE id = ?")
                .param(day)
                .param(body)
                .update();
    }

    void renameSeat(UUID seat, String institution, Sector sector) {
        jdbc.sql("UPDATE council_seat SET institution = ?, sector = ? WHERE id = ?")
                .params(institution, sector.name(), seat)
                .update();
    }

    void retireSeat(UUID seat, LocalDate day) {
        jdbc.sql("UPDATE council_seat SET retired_on = ? WHERE id = ?")
                .params(day, seat)
                .update();
    }

    /** Retired seats keep their numbers. */
    int nextOrdinal(UUID body) {
        return jdbc.sql("SELECT coalesce(max(ordinal), 0) + 1 FROM council_seat WHERE body = ?")
                .param(body)
                .query(Integer.class)
                .single();
    }

    /** Makes the seat the body's chair from that day on. A later election for the same day replaces an earlier one. */
    void chair(UUID body, UUID seat, LocalDate since, UUID round) {
        jdbc.sql("""
                        INSERT INTO council_chair (body, since, seat, round) VALUES (?, ?, ?, ?)
                        ON CONFLICT (body, since) DO UPDATE SET seat = EXCLUDED.seat, round = EXCLUDED.round, until = NULL
                        """).params(body, since, seat, round).update();
    }

    /** Ends the terms as chair to which the seat's holder was elected. Returns their first days. */
    List<LocalDate> endChair(UUID seat, LocalDate lastDay) {
        return jdbc.sql("UPDATE council_chair SET until = ? WHERE seat = ? AND until IS NULL RETURNING since")
                .params(lastDay, seat)
                .query(LocalDate.class)
                .list();
    }

    /** Seats that will chair the body, by their first day. */
    Map<UUID, LocalDate> chairsAfter(UUID body, LocalDate day) {
        return jdbc
                .sql(
                        "SELECT seat, min(since) AS since FROM council_chair WHERE body = ? AND since > ? AND until IS NULL GROUP BY seat")
                .params(body, day)
                .query((row, n) ->
                        Map.entry(row.getObject("seat", UUID.class), row.getObject("since", LocalDate.class)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Whether the seat has an ended tenure that lasted until that day or later. */
    boolean endedAfter(UUID seat, LocalDate day) {
        return jdbc.sql("SELECT count(*) > 0 FROM council_tenure WHERE seat = ? AND until >= ?")
                .params(seat, day)
                .query(Boolean.class)
                .single();
    }

    void give(UUID seat, UUID holder, LocalDate since, @Nullable FirmPost post, @Nullable LocalDate termEnds) {
        jdbc.sql("""
                        INSERT INTO council_tenure (seat, holder, since, post, term_ends) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (seat, since) DO UPDATE SET holder = EXCLUDED.holder, until = NULL, post = EXCLUDED.post,
                          term_ends = EXCLUDED.term_ends
                        """)
                .param(seat)
                .param(holder)
                .param(since)
                .param(post == null ? null : post.name())
                .param(termEnds)
                .update();
    }

    void setTermEnd(Seat seat, @Nullable LocalDate termEnds) {
        jdbc.sql("UPDATE council_tenure SET term_ends = ? WHERE seat = ? AND since = ?")
                .param(termEnds)
                .param(seat.id())
                .param(seat.since())
                .update();
    }

    /** A person's term as the seat's holder or substitute, with its first day. */
    record Tenure(UUID holder, LocalDate since) {}

    /** Ends all tenures on that day. A tenure that would end before it began is deleted. */
    List<Tenure> end(UUID seat, LocalDate lastDay) {
        List<Tenure> ended = new ArrayList<>(ended(
                jdbc.sql("DELETE FROM council_tenure WHERE seat = :seat AND since > :last RETURNING holder, since"),
                seat,
                lastDay));
        ended.addAll(ended(jdbc.sql("""
                        UPDATE council_tenure SET until = :last WHERE seat = :seat AND (until IS NULL OR until > :last)
                        RETURNING holder, since
                        """), seat, lastDay));
        return ended;
    }

    private static List<Tenure> ended(JdbcClient.StatementSpec statement, UUID seat, LocalDate lastDay) {
        return statement
                .param("seat", seat)
                .param("last", lastDay)
                .query((row, n) ->
                        new Tenure(row.getObject("holder", UUID.class), row.getObject("since", LocalDate.class)))
                .list();
    }

    void substitute(UUID seat, Seat.Substitute substitute) {
        jdbc.sql("""
                        INSERT INTO council_substitute (seat, person, since, until) VALUES (?, ?, ?, ?)
                        ON CONFLICT (seat, since) DO UPDATE SET person = EXCLUDED.person, until = EXCLUDED.until
                        """)
                .param(seat)
                .param(substitute.person())
                .param(substitute.since())
                .param(substitute.until())
                .update();
    }

    /** Ends all substitutions on that day. One that would end before it began is deleted. */
    List<Tenure> endSubstitute(UUID seat, LocalDate lastDay) {
        List<Tenure> ended = new ArrayList<>(ended(jdbc.sql("""
                        DELETE FROM council_substitute WHERE seat = :seat AND since > :last RETURNING person AS holder, since
                        """), seat, lastDay));
        ended.addAll(ended(jdbc.sql("""
                        UPDATE council_substitute SET until = :last WHERE seat = :seat AND (until IS NULL OR until > :last)
                        RETURNING person AS holder, since
                        """), seat, lastDay));
        return ended;
    }
}
