package org.hito.finance.statement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.statement.StatementLedger.Pledge;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the pledges, receipts and expenses for a funder's financial statement, with one query for each kind. */
@Component
public class StatementQueries {

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final LedgerEntries entries;
    private final ClosureOutcomes outcomes;

    StatementQueries(
            JdbcClient jdbc,
            InitiativeAccess access,
            CommunityCalendar calendar,
            LedgerEntries entries,
            ClosureOutcomes outcomes) {
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
        this.entries = entries;
        this.outcomes = outcomes;
    }

    /** The funders' pledges to initiatives that the current user works in or audits, oldest first, including withdrawn ones. */
    public List<Pledge> pledges(Collection<UUID> funders, StatementScope scope, int limit) {
        String condition =
                "(SELECT %s FROM initiative_view i WHERE i.id = it.initiative)".formatted(InitiativeAccess.SEEN)
                        + (scope.initiative() == null ? "" : " AND initiative = :initiative")
                        + (scope.chosen().isEmpty() ? "" : " AND id = ANY (:chosen)");
        return access.bindWithoutSeats(select(funders, condition, limit))
                .param("initiative", scope.initiative())
                .param("chosen", scope.chosen().toArray(UUID[]::new))
                .query(Rows.of(Pledge.class))
                .list();
    }

    /** Returns the funder's pledges in these initiatives, regardless of the current user and without those of trials. */
    List<Pledge> pledgesIn(UUID funder, List<UUID> initiatives) {
        return select(
                        List.of(funder),
                        "initiative = ANY (:initiatives) AND " + Exclusion.reported("initiative"),
                        Integer.MAX_VALUE)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(Rows.of(Pledge.class))
                .list();
    }

    private JdbcClient.StatementSpec select(Collection<UUID> funders, String condition, int limit) {
        return jdbc.sql("""
                        SELECT id, organisation, initiative, project, purpose, in_kind, signed, until, evidence, currency, amount,
                          coalesce(pledged_on, (promised_at AT TIME ZONE :zone)::date) AS pledged_on,
                          (%s AT TIME ZONE :zone)::date AS ended_on, (%s AT TIME ZONE :zone)::date AS settled_on, NOT (%s) AS trial,
                          (SELECT coalesce(json_agg(json_build_object('replacedOn', day, 'amount', amount_before, 'purpose', purpose_before,
                             'signed', signed_before, 'until', until_before) ORDER BY number), '[]')
                           FROM contribution_amendment WHERE contribution = it.id) AS earlier,
                          (SELECT coalesce(json_agg(json_build_object('day', day, 'amount', written_off)), '[]')
                           FROM contribution_write_off WHERE contribution = it.id) AS write_offs,
                          (withdrawn_at AT TIME ZONE :zone)::date AS withdrawn_on
                        FROM contribution_now it WHERE organisation = ANY (:funders) AND %s
                        ORDER BY promised_at, purpose, id LIMIT :limit
                        """.formatted(
                        Contributions.ENDED_AT, Contributions.SETTLED_AT, Exclusion.reported("initiative"), condition))
                .param("zone", calendar.zone().getId())
                .param("funders", funders.toArray(UUID[]::new))
                .param("limit", limit);
    }

    public StatementLedger ledger(List<Pledge> pledges, Set<UUID> projects) {
        List<LedgerEntry> all =
                new ArrayList<>(entries.of(pledges.stream().map(Pledge::id).toList(), projects));
        Collections.reverse(all);
        StatementLedger ledger = new StatementLedger(all);
        List<Pledge> settled =
                pledges.stream().filter(it -> it.settledOn() != null).toList();
        outcomes.preload(settled.stream().map(Pledge::initiative).toList());
        settled.forEach(it -> ledger.settle(
                it.id(),
                Objects.requireNonNull(it.settledOn()),
                Objects.requireNonNull(outcomes.moneyOutcomeText(it.initiative(), it.id()))));
        return ledger;
    }
}
