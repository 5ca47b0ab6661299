package org.hito.council.session.attendance;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.Seat;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores the guests of a session and its members' apologies for absence. Permissions are checked on the session, not here. */
@Component
public class GuestsAndApologies {

    private static final Rows<Guest> GUEST = Rows.of(Guest.class);
    private static final Rows<Apology> APOLOGY = Rows.of(Apology.class);

    private final JdbcClient jdbc;
    private final Clock clock;

    GuestsAndApologies(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** In the order in which they were invited. */
    public List<Guest> guests(UUID session) {
        return jdbc.sql("""
                        SELECT g.id, g.number, p.item, g.name FROM council_session_guest g
                        JOIN council_session_point p ON p.session = g.session AND p.number = g.number
                        WHERE g.session = ? ORDER BY g.added_at, g.id
                        """).param(session).query(GUEST).list();
    }

    public List<Apology> apologies(UUID session) {
        return jdbc.sql("SELECT seat, person, grounds FROM council_session_apology WHERE session = ? ORDER BY at, seat")
                .param(session)
                .query(APOLOGY)
                .list();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void invite(UUID session, int number, String name) {
        jdbc.sql("INSERT INTO council_session_guest (id, session, number, name, added_at) VALUES (?, ?, ?, ?, ?)")
                .params(UUID.randomUUID(), session, number, name, Timestamp.from(clock.instant()))
                .update();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void disinvite(Guest guest) {
        jdbc.sql("DELETE FROM council_session_guest WHERE id = ?")
                .param(guest.id())
                .update();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void excuse(UUID session, Apology apology) {
        jdbc.sql("""
                        INSERT INTO council_session_apology (session, seat, person, grounds, at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (session, seat) DO UPDATE SET person = EXCLUDED.person, grounds = EXCLUDED.grounds
                        """)
                .param(session)
                .param(apology.seat())
                .param(apology.person())
                .param(apology.grounds())
                .param(Timestamp.from(clock.instant()))
                .update();
    }

    /** Withdraws an apology. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void withdrawApology(UUID session, UUID seat) {
        jdbc.sql("DELETE FROM council_session_apology WHERE session = ? AND seat = ?")
                .params(session, seat)
                .update();
    }

    /** Apologies are personal: they do not excuse the next holder of the seat. */
    void dropApologiesOfFormerHolders(UUID body, List<Seat> seats) {
        jdbc.sql("""
                        DELETE FROM council_session_apology a USING council_session s
                        WHERE s.id = a.session AND s.body = ? AND s.status IN ('CONVENED', 'OPEN')
                          AND a.seat || ' ' || a.person <> ALL (?)
                        """)
                .param(body)
                .param(seats.stream().map(it -> it.id() + " " + it.holder()).toArray(String[]::new))
                .update();
    }
}
