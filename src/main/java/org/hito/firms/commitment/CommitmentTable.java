package org.hito.firms.commitment;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.commitment.CommitmentWithResult.Result;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access to the records of whether organisations kept their commitments, and to the requests (checks) that ask the
 * director to enter them.
 */
@Component
class CommitmentTable {

    private record ResultRow(UUID commitment, Result result) {}

    /** A commitment whose result is due. */
    record Due(UUID commitment, UUID initiative) {}

    private static final Rows<ResultRow> TOLD = Rows.of(ResultRow.class);
    private static final Rows<Due> DUE = Rows.of(Due.class);

    private final JdbcClient jdbc;

    CommitmentTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the latest result of each commitment that has one. */
    Map<UUID, Result> results(Collection<UUID> commitments) {
        return jdbc.sql("""
                        SELECT DISTINCT ON (commitment) commitment, kept AS result_kept, hours AS result_hours,
                          amount AS result_amount, words AS result_words, person AS result_person, at AS result_at
                        FROM business_commitment_result WHERE commitment = ANY (?) ORDER BY commitment, number DESC
                        """).param(commitments.toArray(UUID[]::new)).query(TOLD).list().stream()
                .collect(Collectors.toMap(ResultRow::commitment, ResultRow::result));
    }

    void add(UUID commitment, Result it) {
        jdbc.sql("""
                        INSERT INTO business_commitment_result (id, commitment, kept, hours, amount, words, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(UUID.randomUUID())
                .param(commitment)
                .param(it.kept().name())
                .param(it.hours())
                .param(it.amount())
                .param(it.words())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }

    /** Returns the commitments past their end date that have neither a result nor a check. */
    List<Due> due(LocalDate today) {
        return jdbc.sql("""
                        SELECT c.id AS commitment, c.initiative FROM actor_commitment_view c
                        JOIN initiative_view i ON i.id = c.initiative JOIN actor_view a ON a.id = c.actor
                        WHERE c.until < ? AND NOT c.dropped AND i.status NOT IN ('ON_HOLD', 'CLOSED')
                          AND NOT EXISTS (SELECT 1 FROM business_commitment_result r WHERE r.commitment = c.id)
                          AND NOT EXISTS (SELECT 1 FROM business_commitment_asked q WHERE q.commitment = c.id)
                        ORDER BY c.initiative, lower(a.name), c.position
                        """).param(today).query(DUE).list();
    }

    /** Returns false if another instance has already started a check for one of them. */
    void addCheck(UUID ask, UUID initiative, List<UUID> commitments, Instant now) {
        jdbc.sql("INSERT INTO business_commitment_ask (id, initiative, asked_at) VALUES (?, ?, ?)")
                .params(ask, initiative, Timestamp.from(now))
                .update();
        for (int i = 0; i < commitments.size(); i++) {
            jdbc.sql("INSERT INTO business_commitment_asked (commitment, ask, position) VALUES (?, ?, ?)")
                    .params(commitments.get(i), ask, i)
                    .update();
        }
    }

    void moveCheck(UUID from, UUID to) {
        jdbc.sql("UPDATE business_commitment_asked SET commitment = ? WHERE commitment = ?")
                .params(to, from)
                .update();
    }

    UUID initiative(UUID ask) {
        return jdbc.sql("SELECT initiative FROM business_commitment_ask WHERE id = ?")
                .param(ask)
                .query(UUID.class)
                .single();
    }

    Instant askedAt(UUID ask) {
        return jdbc.sql("SELECT asked_at FROM business_commitment_ask WHERE id = ?")
                .param(ask)
                .query(Timestamp.class)
                .single()
                .toInstant();
    }

    /** Returns the check's commitments in the order of the form's rows. */
    List<UUID> commitmentsOfCheck(UUID ask) {
        return jdbc.sql("SELECT commitment FROM business_commitment_asked WHERE ask = ? ORDER BY position")
                .param(ask)
                .query(UUID.class)
                .list();
    }

    List<UUID> open(UUID initiative) {
        return jdbc.sql("SELECT id FROM business_commitment_ask WHERE initiative = ? AND closed_at IS NULL")
                .param(initiative)
                .query(UUID.class)
                .list();
    }

    /** False where it was closed already. */
    boolean close(UUID ask, Instant now) {
        return jdbc.sql("UPDATE business_commitment_ask SET closed_at = ? WHERE id = ? AND closed_at IS NULL")
                        .params(Timestamp.from(now), ask)
                        .update()
                == 1;
    }
}
