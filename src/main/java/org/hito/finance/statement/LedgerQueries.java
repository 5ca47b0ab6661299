package org.hito.finance.statement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.ledger.Spendings;
import org.hito.finance.statement.Ledger.Pledge;
import org.hito.finance.statement.Ledger.Posting;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/** Reads the records behind a statement, with one query for each kind. */
@Component
public class LedgerQueries {

    private static final Rows<Entry> ENTRY = Rows.of(Entry.class);

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;

    LedgerQueries(JdbcClient jdbc, InitiativeAccess access, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
    }

    /** The funder's pledges to initiatives that the current user works in or audits, oldest first, including withdrawn ones. */
    public List<Pledge> pledges(UUID funder, StatementScope scope, int limit) {
        return access.bindAtWork(jdbc.sql(
                        """
                        SELECT id, initiative, project, purpose, in_kind, signed, until, evidence, currency, amount,
                          (promised_at AT TIME ZONE :zone)::date AS pledged_on, (withdrawn_at AT TIME ZONE :zone)::date AS withdrawn_on
                        FROM contribution_now c
                        WHERE organisation = :funder AND (SELECT %s FROM initiative_view i WHERE i.id = c.initiative) %s %s
                        ORDER BY promised_at, purpose, id LIMIT :limit
                        """
                                .formatted(
                                        InitiativeAccess.SEEN,
                                        scope.initiative() == null ? "" : "AND initiative = :initiative",
                                        scope.chosen().isEmpty() ? "" : "AND id = ANY (:chosen)")))
                .param("zone", calendar.zone().getId())
                .param("funder", funder)
                .param("initiative", scope.initiative())
                .param("chosen", scope.chosen().toArray(UUID[]::new))
                .param("limit", limit)
                .query(Rows.of(Pledge.class))
                .list();
    }

    /** A project expense that names a contribution is a copy of that contribution's movement, so only the movement is read. */
    public Ledger ledger(List<Pledge> pledges, Set<UUID> projects) {
        List<Posting> postings = jdbc.sql(
                        """
                        SELECT m.*, m.kind = 'RECEIVED' AS receipt, CASE WHEN c.in_kind IS NULL AND c.currency = ? THEN c.project END AS pool
                        FROM contribution_now c JOIN contribution_movement_view m ON m.contribution = c.id
                        WHERE (c.id = ANY (?) OR c.project = ANY (?)) AND c.withdrawn_at IS NULL AND NOT m.undone
                        ORDER BY m.recorded_at, m.id
                        """)
                .params(
                        Spendings.CURRENCY,
                        pledges.stream().map(Pledge::id).toArray(UUID[]::new),
                        projects.toArray(UUID[]::new))
                .query((row, n) -> new Posting(
                        row.getObject("contribution", UUID.class),
                        row.getObject("pool", UUID.class),
                        row.getBoolean("receipt"),
                        ENTRY.mapRow(row, n)))
                .list();
        String shared =
                """
                SELECT *, spent_on AS day FROM project_spending_view
                WHERE project = ANY (?) AND contribution IS NULL ORDER BY recorded_at, id
                """;
        return new Ledger(postings, byProject(shared, projects, ENTRY));
    }

    private <T> Map<UUID, List<T>> byProject(String sql, Set<UUID> projects, RowMapper<T> mapper) {
        MultiValueMap<UUID, T> found = new LinkedMultiValueMap<>();
        jdbc.sql(sql).param(projects.toArray(UUID[]::new)).query(row -> {
            found.add(row.getObject("project", UUID.class), mapper.mapRow(row, 0));
        });
        return found;
    }
}
