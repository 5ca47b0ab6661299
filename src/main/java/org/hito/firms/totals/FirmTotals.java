package org.hito.firms.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Sums sales, joint purchases and service deliveries with one query. The caller checks who may read the totals. */
@Component
public class FirmTotals {

    /** What a total adds up. */
    public enum Kind {
        SALES,
        JOINT_PURCHASES,
        SERVICES
    }

    /**
     * @param initiative null for the services of all initiatives together
     * @param firms the distinct sellers or firms served; merged firms count once. Zero for purchases
     */
    public record Total(Kind kind, @Nullable UUID initiative, String currency, BigDecimal amount, int firms) {}

    private static final String TOTALS = """
            WITH chosen AS (SELECT unnest(CAST((SELECT :initiatives) AS uuid[])) AS id),
            sale AS (
              SELECT d.initiative, d.seller, d.currency, d.amount, d.day FROM chosen JOIN encounter_deal d ON d.initiative = chosen.id
              UNION ALL
              SELECT e.initiative, d.seller, d.currency, d.amount, d.day
              FROM chosen JOIN encounter e ON e.initiative = chosen.id JOIN encounter_deal d ON d.encounter = e.id)
            SELECT 'SALES' AS kind, initiative, currency, sum(amount) AS amount,
              count(DISTINCT (SELECT coalesce(merged_into, id) FROM organisation_view WHERE id = sale.seller))::int AS firms
            FROM sale WHERE day BETWEEN :from AND :to GROUP BY initiative, currency
            UNION ALL
            SELECT 'JOINT_PURCHASES', n.initiative, 'COP', coalesce(sum(e.amount), 0), 0
            FROM chosen JOIN business_network n ON n.initiative = chosen.id JOIN business_network_event e ON e.network = n.id
            WHERE e.kind = 'PURCHASE' AND e.day BETWEEN :from AND :to GROUP BY n.initiative
            UNION ALL
            SELECT 'SERVICES', s.initiative, '', 0,
              count(DISTINCT (SELECT coalesce(merged_into, id) FROM organisation_view WHERE id = d.organisation))::int
            FROM chosen JOIN cluster_service s ON s.initiative = chosen.id JOIN service_delivery d ON d.service = s.id
            WHERE d.day BETWEEN :from AND :to GROUP BY ROLLUP (s.initiative)
            """;

    private final JdbcClient jdbc;

    FirmTotals(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Both days are included. */
    public List<Total> of(Collection<UUID> initiatives, LocalDate from, LocalDate to) {
        if (initiatives.isEmpty()) {
            return List.of();
        }
        return jdbc.sql(TOTALS)
                .param("initiatives", initiatives.stream().distinct().toArray(UUID[]::new))
                .param("from", from)
                .param("to", to)
                .query(Rows.of(Total.class))
                .list();
    }
}
