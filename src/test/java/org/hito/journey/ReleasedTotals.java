package org.hito.journey;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Checks that an upgrade changes no money total. It computes the totals from the stored rows as earlier Hito versions
 * did, and compares them with what the REST API returns now.
 */
final class ReleasedTotals {

    private static final String TOTALS =
            """
            SELECT c.initiative::text, c.currency,
              coalesce(sum(greatest(c.amount, m.received)) FILTER (WHERE c.project IS NULL), 0) AS pledged,
              coalesce(sum(m.received) FILTER (WHERE c.project IS NULL), 0) AS received,
              coalesce(sum(m.spent) FILTER (WHERE c.project IS NULL), 0) AS spent,
              coalesce(sum(c.amount - m.received) FILTER (
                WHERE c.project IS NULL AND i.status <> 'CLOSED' AND c.due < ? AND c.amount > m.received), 0) AS overdue,
              coalesce(sum(CASE WHEN i.status = 'CLOSED' OR p.status IN ('KILLED', 'CLOSED') THEN m.received
                ELSE greatest(c.amount, m.received) END) FILTER (WHERE c.project IS NOT NULL), 0) AS "projectFunds"
            FROM contribution c JOIN initiative i ON i.id = c.initiative LEFT JOIN project p ON p.id = c.project
            CROSS JOIN LATERAL (
              SELECT coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
                coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
              FROM contribution_movement WHERE contribution = c.id AND NOT undone) m
            WHERE c.withdrawn_at IS NULL GROUP BY 1, 2
            """;

    private static final List<String> FIELDS = List.of("pledged", "received", "spent", "overdue", "projectFunds");

    /** A figure as the release computed it, and as it is now. */
    record Figure(String name, BigDecimal released, BigDecimal now) {}

    private ReleasedTotals() {}

    static List<Figure> read(JdbcTemplate jdbc, ApiClient client, LocalDate today) {
        List<Figure> figures = new ArrayList<>();
        for (Map<String, Object> row : jdbc.queryForList(TOTALS, today)) {
            String path = "/api/initiatives/" + row.get("initiative") + "/status";
            JsonNode money = client.get("auditor", path)
                    .must(200)
                    .body()
                    .path("money")
                    .valueStream()
                    .filter(it -> it.path("currency").asString().equals(row.get("currency")))
                    .findFirst()
                    .orElseThrow();
            FIELDS.forEach(field -> figures.add(new Figure(
                    path + " " + field,
                    (BigDecimal) row.get(field),
                    money.path(field).decimalValue())));
        }
        jdbc.query("SELECT project, sum(amount) FROM project_spending GROUP BY project", row -> {
            String path = "/api/projects/" + row.getString(1);
            JsonNode project = client.get("auditor", path).must(200).body();
            figures.add(new Figure(
                    path, row.getBigDecimal(2), project.at("/budget/spent").decimalValue()));
        });
        return figures;
    }
}
