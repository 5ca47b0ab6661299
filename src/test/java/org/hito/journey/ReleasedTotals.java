package org.hito.journey;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that an upgrade changes no money total. It compares what the REST API returns now with the release's
 * {@code totals.json}. For a release without that file, it computes the totals from the stored rows as the release did.
 */
final class ReleasedTotals {

    private static final String TOTALS = """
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

    static List<Figure> read(String commit, JdbcTemplate jdbc, ApiClient client, LocalDate today) {
        Path file = Path.of("src/test/resources/released", commit, "totals.json");
        return Files.exists(file)
                ? recorded(JsonMapper.shared().readTree(file), client)
                : computed(jdbc, client, today);
    }

    private static List<Figure> recorded(JsonNode totals, ApiClient client) {
        List<Figure> figures = new ArrayList<>();
        totals.path("initiatives").forEachEntry((initiative, currencies) -> {
            for (JsonNode money : currencies) {
                figures.addAll(ofInitiative(
                        client,
                        initiative,
                        money.path("currency").asString(),
                        field -> money.path(field).decimalValue()));
            }
        });
        totals.path("projects")
                .forEachEntry((project, spent) -> figures.add(ofProject(client, project, spent.decimalValue())));
        return figures;
    }

    private static List<Figure> computed(JdbcTemplate jdbc, ApiClient client, LocalDate today) {
        List<Figure> figures = new ArrayList<>();
        for (Map<String, Object> row : jdbc.queryForList(TOTALS, today)) {
            figures.addAll(ofInitiative(client, (String) row.get("initiative"), (String) row.get("currency"), field ->
                    (BigDecimal) row.get(field)));
        }
        jdbc.query("SELECT project, sum(amount) FROM project_spending GROUP BY project", row -> {
            figures.add(ofProject(client, row.getString(1), row.getBigDecimal(2)));
        });
        return figures;
    }

    private static List<Figure> ofInitiative(
            ApiClient client, String initiative, String currency, Function<String, BigDecimal> released) {
        String path = "/api/initiatives/" + initiative + "/status";
        JsonNode money = client.get("auditor", path)
                .must(200)
                .body()
                .path("money")
                .valueStream()
                .filter(it -> it.path("currency").asString().equals(currency))
                .findFirst()
                .orElseThrow();
        return FIELDS.stream()
                .map(field -> new Figure(
                        path + " " + field,
                        released.apply(field),
                        money.path(field).decimalValue()))
                .toList();
    }

    private static Figure ofProject(ApiClient client, String project, BigDecimal spent) {
        String path = "/api/projects/" + project;
        return new Figure(
                path,
                spent,
                client.get("auditor", path).must(200).body().at("/budget/spent").decimalValue());
    }
}
