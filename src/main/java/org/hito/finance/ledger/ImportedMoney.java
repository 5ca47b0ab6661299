package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Adds up the money that imports brought, whether or not it was annulled later. The caller applies the read rule. */
@Component
public class ImportedMoney {

    /** @param kind {@code RECEIVED}, {@code SPENT}, or {@code PLEDGED} for today's amounts of the pledges */
    public record Sum(UUID batch, String kind, String currency, BigDecimal amount) {}

    private final JdbcClient jdbc;

    ImportedMoney(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Map<UUID, List<Sum>> of(Collection<UUID> batches) {
        return jdbc.sql("""
                SELECT it.batch, money.kind, money.currency, sum(money.amount) AS amount
                FROM import_item it JOIN (
                    SELECT id, 'PLEDGED' AS kind, currency, amount FROM contribution
                    UNION ALL SELECT m.id, m.kind, c.currency, m.amount
                    FROM contribution_movement m JOIN contribution c ON c.id = m.contribution
                    UNION ALL SELECT id, 'SPENT', 'COP', amount FROM project_spending WHERE contribution IS NULL
                ) money ON money.id = it.record
                WHERE it.batch = ANY (?) AND it.replaced IS NULL GROUP BY 1, 2, 3 ORDER BY 2, 3
                """).param(batches.toArray(UUID[]::new)).query(Rows.of(Sum.class)).list().stream()
                .collect(Collectors.groupingBy(Sum::batch));
    }
}
