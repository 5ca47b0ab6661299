package org.hito.council.body;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the council members whose term ends soon or has ended, for reminders. */
@Component
public class EndingTerms {

    public record Term(UUID seat, UUID body, String bodyName, String institution, LocalDate ends) {}

    private final JdbcClient jdbc;

    EndingTerms(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Those of current holders that end between two days, both included. */
    public List<Term> between(LocalDate first, LocalDate last) {
        return jdbc.sql("""
                        SELECT t.seat, s.body, b.name AS body_name, s.institution, t.term_ends AS ends
                        FROM council_tenure t JOIN council_seat s ON s.id = t.seat JOIN council_body b ON b.id = s.body
                        WHERE t.until IS NULL AND s.retired_on IS NULL AND b.retired_on IS NULL AND t.term_ends BETWEEN ? AND ?
                        """).params(first, last).query(Rows.of(Term.class)).list();
    }
}
