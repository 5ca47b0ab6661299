package org.hito.organisation.register;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads participants' current commitments with their ids, for modules that track their fulfilment. */
@Component
public class ParticipantCommitments {

    /** @param organisation the directory id of the organisation that made it */
    public record StoredCommitment(UUID id, UUID initiative, UUID organisation, Commitment commitment) {}

    private static final Rows<StoredCommitment> ROW = Rows.of(StoredCommitment.class);

    private static final String SELECT = """
            SELECT c.id, c.initiative, a.organisation, a.name AS commitment_actor, c.kind AS commitment_kind,
              c.description AS commitment_description, c.hours_per_month AS commitment_hours_per_month,
              c.amount AS commitment_amount, c.currency AS commitment_currency, c.signatory AS commitment_signatory,
              c.until AS commitment_until
            FROM actor_commitment c JOIN actor a ON a.id = c.actor
            """;

    private final JdbcClient jdbc;

    ParticipantCommitments(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Sorted by the participant's name. */
    public List<StoredCommitment> of(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE c.initiative = ? AND NOT c.dropped ORDER BY lower(a.name), c.position")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** The commitments of an organisation in all initiatives. */
    public List<StoredCommitment> ofOrganisation(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE a.organisation = ? AND NOT c.dropped ORDER BY c.until, c.position")
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** Also finds a dropped commitment. */
    public Optional<StoredCommitment> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE c.id = ?").param(id).query(ROW).optional();
    }
}
