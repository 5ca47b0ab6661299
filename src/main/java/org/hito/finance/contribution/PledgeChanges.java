package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and stores the changes to pledges. */
@Component
public class PledgeChanges {

    private static final Rows<PledgeChange> ROW = Rows.of(PledgeChange.class);
    private static final String SELECT = "SELECT *, NOT (%s) AS annulled FROM contribution_change it"
            .formatted(Annulments.notAnnulled(PledgeChange.WRITE_OFF, "it.id"));

    private final JdbcClient jdbc;
    private final CurrentUser currentUser;

    private final Clock clock;

    PledgeChanges(JdbcClient jdbc, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;

        this.clock = clock;
    }

    /** Newest first, including annulled write-offs. */
    public List<PledgeChange> of(UUID contribution) {
        return jdbc.sql(SELECT + " WHERE contribution = ? ORDER BY number DESC")
                .param(contribution)
                .query(ROW)
                .list();
    }

    Optional<PledgeChange> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE id = ?").param(id).query(ROW).optional();
    }

    /** The terms that each of these pledges had before a user changed it outside its form. */
    Map<UUID, Set<String>> earlierTerms(List<UUID> contributions) {
        if (contributions.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(SELECT + " WHERE contribution = ANY (?) AND kind <> 'AMENDED'")
                .param(contributions.toArray(UUID[]::new))
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        PledgeChange::contribution, Collectors.mapping(PledgeChange::termsBefore, Collectors.toSet())));
    }

    PledgeChange add(
            Contribution before,
            PledgeChange.Kind kind,
            LocalDate day,
            BigDecimal writtenOff,
            List<String> fields,
            String grounds) {
        boolean amended = kind == PledgeChange.Kind.AMENDED;
        PledgeChange it = new PledgeChange(
                UUID.randomUUID(),
                before.id(),
                kind,
                day,
                writtenOff,
                fields,
                before.amount(),
                before.due(),
                PledgeTerms.of(before).terms(),
                amended ? before.purpose() : null,
                amended ? before.signed() : null,
                amended ? before.until() : null,
                grounds,
                currentUser.person(),
                clock.instant(),
                false);
        jdbc.sql("""
                        INSERT INTO contribution_change
                          (id, contribution, kind, day, written_off, amount_before, due_before, terms_before, grounds, person, at, fields,
                           purpose_before, signed_before, until_before)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(it.id(), it.contribution(), kind.name(), it.day(), it.writtenOff(), it.amountBefore())
                .param(it.dueBefore())
                .params(it.termsBefore(), grounds, it.person(), Timestamp.from(it.at()))
                .param(fields.toArray(String[]::new))
                .param(it.purposeBefore())
                .param(it.signedBefore())
                .param(it.untilBefore())
                .update();
        return it;
    }
}
