package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.Annulments;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentUser;
import org.hito.platform.Rows;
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
    private final CommunityCalendar calendar;
    private final Clock clock;

    PledgeChanges(JdbcClient jdbc, CurrentUser currentUser, CommunityCalendar calendar, Clock clock) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;
        this.calendar = calendar;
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

    /** The terms that each of these pledges had before a change. */
    Map<UUID, Set<String>> earlierTerms(List<UUID> contributions) {
        if (contributions.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(SELECT + " WHERE contribution = ANY (?)")
                .param(contributions.toArray(UUID[]::new))
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        PledgeChange::contribution, Collectors.mapping(PledgeChange::termsBefore, Collectors.toSet())));
    }

    PledgeChange add(
            Contribution before, PledgeChange.Kind kind, BigDecimal writtenOff, List<String> fields, String grounds) {
        PledgeChange it = new PledgeChange(
                UUID.randomUUID(),
                before.id(),
                kind,
                calendar.today(),
                writtenOff,
                fields,
                before.amount(),
                before.due(),
                PledgeTerms.of(before).terms(),
                grounds,
                currentUser.person(),
                clock.instant(),
                false);
        jdbc.sql("""
                        INSERT INTO contribution_change
                          (id, contribution, kind, day, written_off, amount_before, due_before, terms_before, grounds, person, at, fields)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(it.id(), it.contribution(), kind.name(), it.day(), it.writtenOff(), it.amountBefore())
                .param(it.dueBefore())
                .params(it.termsBefore(), grounds, it.person(), Timestamp.from(it.at()))
                .param(fields.toArray(String[]::new))
                .update();
        return it;
    }
}
