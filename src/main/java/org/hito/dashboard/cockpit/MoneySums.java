package org.hito.dashboard.cockpit;

import static java.util.stream.Collectors.groupingBy;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.organisation.register.Plain;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What initiatives need, were promised, received and spent, projects included, as their pages of funding tell it one by one. */
@Component
public class MoneySums {

    /** @param needed null where phase III has not told it in this currency */
    public record Money(
            UUID initiative,
            String currency,
            @Nullable BigDecimal needed,
            BigDecimal promised,
            BigDecimal received,
            BigDecimal spent) {}

    /** Of a project that has ended nothing more comes than came in; what came in beyond its promise counts as promised. */
    private static final String SUMS =
            """
            SELECT coalesce(c.initiative, n.initiative) AS initiative, coalesce(c.currency, n.currency) AS currency, n.needed,
              coalesce(c.promised, 0) AS promised, coalesce(c.received, 0) AS received, coalesce(c.spent, 0) AS spent
            FROM (SELECT c.initiative, c.currency, sum(c.received) AS received, sum(c.spent) AS spent,
                sum(CASE WHEN p.status IN ('KILLED', 'CLOSED') THEN c.received ELSE greatest(c.amount, c.received) END) AS promised
              FROM contribution_now c LEFT JOIN project_view p ON p.id = c.project
              WHERE c.withdrawn_at IS NULL AND c.initiative = ANY (:ids) GROUP BY c.initiative, c.currency) c
            FULL JOIN (SELECT initiative, currency, yearly_budget * years AS needed FROM resource_plan_view WHERE initiative = ANY (:ids)) n
              ON n.initiative = c.initiative AND n.currency = c.currency
            ORDER BY n.needed IS NULL, currency
            """;

    private final JdbcClient jdbc;

    MoneySums(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** By initiative and currency, the currency of its plan first. */
    Map<UUID, List<Money>> of(Collection<UUID> initiatives) {
        return jdbc
                .sql(SUMS)
                .param("ids", initiatives.toArray(UUID[]::new))
                .query((row, n) -> new Money(
                        row.getObject("initiative", UUID.class),
                        row.getString("currency"),
                        row.getBigDecimal("needed") == null ? null : Plain.number(row.getBigDecimal("needed")),
                        Plain.number(row.getBigDecimal("promised")),
                        Plain.number(row.getBigDecimal("received")),
                        Plain.number(row.getBigDecimal("spent"))))
                .list()
                .stream()
                .collect(groupingBy(Money::initiative));
    }
}
