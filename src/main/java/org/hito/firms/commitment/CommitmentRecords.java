package org.hito.firms.commitment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.hito.organisation.register.Survivors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds what actors committed to, and what became of it. */
@Component
class CommitmentRecords implements TrailedRecords {

    private static final String COMMITMENT = "commitment";
    private static final String ORGANISATION = "organisation";
    private static final List<String> MADE =
            List.of("kind", "description", "hours", "amount", "currency", "signatory", "until");
    private static final Map<String, String> KEPT = Map.of(
            "business.commitment-kept", "KEPT",
            "business.commitment-partly-kept", "PARTLY_KEPT",
            "business.commitment-not-kept", "NOT_KEPT");

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    CommitmentRecords(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                made("actor.commitment-recorded", ""),
                made("actor.commitment-dropped", " WHERE dropped"),
                // one that was dropped has nobody any more once its actor has left
                new Kind(
                                COMMITMENT,
                                Set.of("actor.commitment-recorded"),
                                List.of(COMMITMENT),
                                List.of(ORGANISATION),
                                Match.COPY,
                                of(
                                        """
                                        SELECT c.id AS commitment, c.initiative, a.organisation
                                        FROM actor_commitment c LEFT JOIN actor a ON a.id = c.actor WHERE c.actor IS NOT NULL OR NOT c.dropped
                                        """),
                                new Survivors(jdbc))
                        .since(ORGANISATION),
                new Kind(
                        COMMITMENT,
                        KEPT.keySet(),
                        List.of(COMMITMENT),
                        List.of(STATUS, "hours", "amount", "words"),
                        Match.EACH,
                        of(
                                """
                                SELECT r.commitment, c.initiative, r.hours, r.amount, r.words,
                                  CASE r.kept WHEN 'YES' THEN 'KEPT' WHEN 'PARTLY' THEN 'PARTLY_KEPT' WHEN 'NO' THEN 'NOT_KEPT' ELSE r.kept END AS status
                                FROM business_commitment_result r JOIN actor_commitment c ON c.id = r.commitment ORDER BY r.number
                                """),
                        (event, value) -> event.equals(value) ? KEPT.get(event) : value));
    }

    /** No entry names them by id: each is one of those that were told in its initiative. */
    private Kind made(String event, String which) {
        return new Kind(
                        COMMITMENT,
                        Set.of(event),
                        List.of(),
                        MADE,
                        Match.EACH,
                        of(
                                "SELECT initiative, kind, description, hours_per_month AS hours, amount, currency, signatory, until FROM actor_commitment"
                                        + which))
                .since("hours", "amount", "currency", "signatory", "until");
    }

    private Rows of(String query) {
        return rows.of("/initiatives/{id}/commitments", "initiative", query);
    }
}
