package org.hito.organisation.merge;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that a wrongly named organisation is removed from the participants, while the records made about it remain. */
@HitoTest
class LeftOutTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    ParticipantRemoval removal;

    @Autowired
    RecordCheck records;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void removingAParticipantWithADroppedCommitmentMatchesTheAuditLog() {
        UUID initiative = fixture.registered().initiative();
        String name = "Mal escrita " + UUID.randomUUID();
        transaction.executeWithoutResult(status -> {
            register.commitments(
                    initiative,
                    List.of(new Commitment(
                            name, CommitmentKind.MONEY, "Un aporte", null, BigDecimal.TEN, "COP", "Ana", null)));
            register.commitments(initiative, List.of());
            removal.leave(initiative, register.resolve(initiative, name).orElseThrow(), "No participa");
        });
        assertThat(jdbc.queryForObject("SELECT count(*) FROM actor WHERE name = ?", Integer.class, name))
                .isZero();
        assertThat(records.compare())
                .filteredOn(it ->
                        it.stream().equals(AuditStream.initiative(initiative).name()))
                .isEmpty();
    }
}
