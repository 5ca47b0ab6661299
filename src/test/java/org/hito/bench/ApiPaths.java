package org.hito.bench;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.hito.journey.ApiClient;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Fills the GET routes of the OpenAPI document with records of a running server, preferring those with most data. */
final class ApiPaths {
    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]+)}");
    private static final String ID = "{id}";

    private final JdbcTemplate jdbc;
    private final ApiClient client;
    private final List<String> readers;
    private final Map<String, List<String>> values = new HashMap<>();
    private final Map<String, List<String>> idsByCollection = new HashMap<>();
    private final List<String> firstRows;

    ApiPaths(JdbcTemplate jdbc, ApiClient client, List<String> readers) {
        this.jdbc = jdbc;
        this.client = client;
        this.readers = readers;
        this.firstRows = firstRows();
        // the operating initiative, and the one that is furthest in its creation
        List<String> initiatives = texts("""
                SELECT DISTINCT ON (status) id::text FROM initiative
                WHERE demo AND status IN ('OPERATING', 'IN_CREATION') ORDER BY status DESC, phase DESC, reference""");
        String operating = initiatives.getFirst();
        List<String> council =
                texts("SELECT id::text FROM council_body WHERE kind = 'PROMOTER_COUNCIL' AND demo LIMIT 1");
        idsByCollection.put("/api/initiatives/", initiatives);
        idsByCollection.put("/api/bodies/", council);
        idsByCollection.put("/api/actors/", texts("""
                SELECT organisation::text FROM finance_movement WHERE organisation IS NOT NULL
                GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT 1"""));
        idsByCollection.put(
                "/api/tasks/", texts("SELECT id FROM inbox_task WHERE state = 'OPEN' ORDER BY ctid LIMIT 3"));
        idsByCollection.put("/api/comments/initiative/", List.of(operating));
        idsByCollection.put("/api/records/initiative/", List.of(operating));
        LocalDate today = TestClock.today();
        Map.of(
                        "phase", "STRATEGY",
                        "step", "define-vision",
                        "form", "define-vision",
                        "formId", "register-initiative",
                        "scheme", "fondo-regional",
                        "item", "plan",
                        "kind", "initiative",
                        "type", "initiative",
                        "stream", "system",
                        "initiative", operating)
                .forEach((name, value) -> values.put(name, List.of(value)));
        values.put("year", List.of(String.valueOf(today.getYear() - 1)));
        values.put("from", List.of(today.minusMonths(1).toString()));
        values.put("to", List.of(today.plusMonths(2).toString()));
        values.put("body", council);
        values.put("of", List.of("/api/initiatives/" + operating));
        values.put("definitionId", texts("SELECT id_ FROM act_re_procdef WHERE key_ = 'initiative-lifecycle' LIMIT 1"));
        values.put(
                "name",
                client.get("auditor", "/api/tables")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("name").asString())
                        .toList());
    }

    /** The paths to try, by route. A variable without a known value is 1, which suits numbers and seeds. */
    Map<String, List<String>> byRoute() {
        Map<String, List<String>> paths = new LinkedHashMap<>();
        JsonNode api = new JsonMapper().readTree(Path.of("src/docs/openapi.json"));
        api.path("paths").forEachEntry((route, operations) -> {
            if (operations.has("get")) {
                paths.put(route, filled(route + requiredQuery(operations.path("get"))));
            }
        });
        return paths;
    }

    private static String requiredQuery(JsonNode operation) {
        List<String> parameters = operation
                .path("parameters")
                .valueStream()
                .filter(it -> it.path("required").asBoolean(false)
                        && it.path("in").asString("").equals("query"))
                .map(it -> "%s={%<s}".formatted(it.path("name").asString()))
                .toList();
        return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
    }

    private List<String> filled(String template) {
        var variable = VARIABLE.matcher(template);
        if (!variable.find()) {
            return List.of(template);
        }
        List<String> candidates = variable.group().equals(ID)
                ? idsByCollection.computeIfAbsent(template.substring(0, variable.start()), this::idsIn)
                : values.getOrDefault(variable.group(1), List.of("1"));
        return candidates.stream()
                .flatMap(it -> filled(template.replace(variable.group(), it)).stream())
                .toList();
    }

    /** Finds a record of the collection by trying the first row of each table. */
    private List<String> idsIn(String collection) {
        return readers.stream()
                .flatMap(reader -> firstRows.stream()
                        .filter(id -> client.get(reader, collection + id).status() == 200))
                .limit(1)
                .toList();
    }

    private List<String> firstRows() {
        List<String> ids = new ArrayList<>();
        texts("""
                SELECT attrelid::regclass::text FROM pg_attribute JOIN pg_class ON oid = attrelid
                WHERE attname = 'id' AND atttypid = 'uuid'::regtype AND relkind = 'r' AND pg_table_is_visible(oid)""").forEach(table -> ids.addAll(texts("SELECT id::text FROM " + table + " LIMIT 1")));
        return ids;
    }

    private List<String> texts(String sql) {
        return jdbc.queryForList(sql, String.class);
    }
}
