package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.finance.totals.ApprovedBudgets;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Gives the finance module the budget of each approved plan: the sum of its actions' money. */
@Component
class PlanBudgets implements ApprovedBudgets {

    private final JdbcClient jdbc;

    PlanBudgets(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<UUID, BigDecimal> of(Collection<UUID> initiatives, int year) {
        Map<UUID, BigDecimal> budgets = new HashMap<>();
        jdbc.sql("""
                        SELECT y.initiative, sum(a.money) FROM operation_year y JOIN operation_action a ON a.year = y.id
                        WHERE y.initiative = ANY (?) AND y.year = ? AND y.approved_at IS NOT NULL AND a.dropped_on IS NULL
                        GROUP BY y.initiative HAVING sum(a.money) > 0
                        """).param(initiatives.toArray(UUID[]::new)).param(year).query(row -> {
            budgets.put(row.getObject(1, UUID.class), row.getBigDecimal(2));
        });
        return budgets;
    }
}
