package org.hito.council.agenda;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the open voting rounds whose deadline is in a given period, for reminders. */
@Component
public class RoundDeadlineFinder {

    private final JdbcClient jdbc;
    private final RoundList rounds;

    RoundDeadlineFinder(JdbcClient jdbc, RoundList rounds) {
        this.jdbc = jdbc;
        this.rounds = rounds;
    }

    /** The open rounds whose deadline is between the two instants. */
    public List<Round> between(Instant from, Instant to) {
        return rounds.all(jdbc.sql("SELECT id FROM council_round WHERE status = 'OPEN' AND deadline BETWEEN ? AND ?")
                .params(Timestamp.from(from), Timestamp.from(to))
                .query(UUID.class)
                .list());
    }
}
