package org.hito.finance.totals;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.initiative.closure.InitiativeDependents;
import org.hito.platform.i18n.Amounts;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists the pledges and service charges that prevent an initiative from being annulled as a mistaken entry. Receipts,
 * expenses and payments are not listed, because each belongs to one of these or to a project.
 */
@Component
@Order(3)
class FinanceAnnulmentBlockers implements InitiativeDependents {

    private final JdbcClient jdbc;
    private final Amounts amounts;

    FinanceAnnulmentBlockers(JdbcClient jdbc, Amounts amounts) {
        this.jdbc = jdbc;
        this.amounts = amounts;
    }

    @Override
    public List<Dependent> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT 'contribution' AS type, id, contributor AS name, amount, currency, '/contributions/' || id AS path
                        FROM contribution_now WHERE initiative = :initiative AND withdrawn_at IS NULL
                        UNION ALL
                        SELECT 'delivery', c.id, o.name, c.amount, c.currency, '/charges/' || c.id
                        FROM finance_charge c JOIN organisation_view o ON o.id = c.organisation WHERE c.initiative = :initiative
                        ORDER BY type, name, id LIMIT :most
                        """)
                .param("initiative", initiative)
                .param("most", DependentRecords.MAX_LISTED)
                .query((row, n) -> new Dependent(
                        row.getString("type"),
                        row.getObject("id", UUID.class),
                        row.getString("name") + ": "
                                + amounts.of(row.getBigDecimal("amount"), row.getString("currency")),
                        row.getString("path")))
                .list();
    }
}
