package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The path of every GET route, filled with ids from the database. */
public final class ReadablePaths {

    /** Used for a path variable for which this test has no value. A request for a missing record must not crash either. */
    public static final String UNKNOWN = new UUID(0, 0).toString();

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}-[0-9a-f-]{27}|\\d+");

    /** Types below {@code /records}, each with the first segment of its own pages. */
    private static final Map<String, String> RECORD_TYPES = new TreeMap<>(Map.of(
            "contribution", "contributions",
            "initiative", "initiatives",
            "letter", "letters",
            "movement", "movements",
            "need", "needs",
            "organisation", "actors"));

    private final Map<String, List<String>> idsByKind = new HashMap<>();
    private final Map<String, JsonNode> processes = new HashMap<>();
    private final RequestMappingHandlerMapping mappings;
    private final RecordTypes types;
    private final JdbcTemplate jdbc;
    private final ApiClient client;
    private final int each;
    private final Map<String, List<String>> chosen;

    /**
     * @param each how many records of a kind to use
     * @param chosen the ids to use instead, by the first segment of the path
     */
    public ReadablePaths(
            RequestMappingHandlerMapping mappings,
            RecordTypes types,
            JdbcTemplate jdbc,
            ApiClient client,
            int each,
            Map<String, List<String>> chosen) {
        this.mappings = mappings;
        this.types = types;
        this.jdbc = jdbc;
        this.client = client;
        this.each = each;
        this.chosen = chosen;
    }

    /** The path without its ids and numbers. Paths of one kind show the same page for different records. */
    public static String kind(String path) {
        return ID.matcher(path).replaceAll("*");
    }

    /** The paths of all routes. */
    public Set<String> all() {
        Set<String> paths = new TreeSet<>();
        byRoute().values().forEach(paths::addAll);
        return paths;
    }

    /** The paths by route pattern. A route is left out if the database has no record for it. */
    public SortedMap<String, List<String>> byRoute() {
        SortedMap<String, List<String>> routes = new TreeMap<>();
        mappings.getHandlerMethods().keySet().stream()
                .filter(it -> it.getMethodsCondition().getMethods().contains(RequestMethod.GET))
                .flatMap(it -> it.getPatternValues().stream())
                .filter(it -> !it.startsWith("/v3/") && !it.startsWith("/swagger"))
                // the API serves these documents with the same class
                .filter(it -> !it.matches("/(?!api/).*(evidence\\.zip|proof\\.zip|dossier\\.pdf)"))
                .forEach(it -> routes.computeIfAbsent(it, this::filled));
        routes.values().removeIf(List::isEmpty);
        assertThat(routes).hasSizeGreaterThan(200);
        return routes;
    }

    private List<String> filled(String pattern) {
        if (pattern.contains("{scheme}")) {
            return filled(pattern.replace("{scheme}", "fondo-regional").replace("{item}", "plan"));
        }
        if (pattern.contains("/phases/{phase}") || pattern.contains("/steps/{step}")) {
            return filled(pattern.replace("{phase}", "STRATEGY").replace("{step}", "define-vision"));
        }
        if (pattern.contains("/records/{type}")) {
            return RECORD_TYPES.entrySet().stream()
                    .flatMap(type -> things(type.getValue()).stream()
                            .map(id -> pattern.replace("{type}", type.getKey()).replace("{id}", id)))
                    .distinct()
                    .toList();
        }
        if (pattern.contains("/diagram/{process}")) {
            return things("initiatives").stream()
                    .flatMap(it -> steps(it, pattern).stream())
                    .toList();
        }
        if (!pattern.contains("{")) {
            return List.of(pattern);
        }
        String first = pattern.replaceFirst("^/api", "").split("/")[1];
        List<String> filled = new ArrayList<>();
        for (String id : things(first)) {
            String path = pattern.replaceFirst("\\{[^}]+}", id);
            if (path.contains("{seq}")) {
                (id.equals("system") ? List.of("1", "2") : entries(id))
                        .forEach(it -> filled.add(path.replace("{seq}", it)));
            } else {
                filled.add(path);
            }
        }
        // a route that exports all of a record's documents works the same for every record
        boolean papers = pattern.matches(".*(evidence\\.zip|proof\\.zip|dossier\\.pdf|history\\.(csv|json))");
        // every table is read as CSV, which has all rows; the other formats show the same
        boolean sameRows = first.equals("tables") && !pattern.equals("/tables/{name}.csv");
        int most = papers || sameRows ? 1 : filled.size();
        return filled.stream()
                .limit(most)
                .map(it -> it.replaceAll("\\{[^}]+}", UNKNOWN))
                .toList();
    }

    private List<String> things(String kind) {
        return chosen.containsKey(kind) ? chosen.get(kind) : idsByKind.computeIfAbsent(kind, this::load);
    }

    private List<String> load(String kind) {
        return switch (kind) {
            case "initiatives" -> initiatives();
            case "tasks" -> ids("SELECT id FROM inbox_task ORDER BY state DESC, id");
            case "forms" -> List.of("register-initiative", "vote-on-milestone", "nothing");
            case "tables" ->
                client.get("auditor", "/api/tables")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("name").asString())
                        .toList();
            case "movements" -> ids("SELECT id::text FROM finance_movement_entered ORDER BY recorded_at, day, amount");
            case "goal-links" -> ids("SELECT subject::text FROM operation_goal_link ORDER BY ctid");
            case "audit" -> List.of("system", "nothing");
            case "models" -> ids("SELECT DISTINCT key_ FROM act_re_procdef");
            case "incidents" -> ids("SELECT id_ FROM act_ru_job WHERE retries_ = 0");
            case "mails" -> ids("SELECT id::text FROM notification_mail");
            default -> types.inCollection(kind).map(this::records).orElse(List.of(UNKNOWN));
        };
    }

    /** In the order of the table, which is the same in every run, unlike that of random ids. */
    private List<String> records(RecordType<?> type) {
        List<String> ids = ids("SELECT id::text FROM " + type.table() + " GROUP BY id ORDER BY min(ctid)");
        return ids.isEmpty() ? List.of(UNKNOWN) : ids;
    }

    private List<String> initiatives() {
        return jdbc.queryForList("SELECT id::text FROM initiative WHERE demo ORDER BY name", String.class);
    }

    private List<String> entries(String initiative) {
        return ids("SELECT min(seq)::text FROM audit_entry WHERE stream = 'initiative:" + initiative
                + "' GROUP BY event ORDER BY 1");
    }

    private List<String> ids(String sql) {
        return jdbc.queryForList("SELECT * FROM (" + sql + ") AS these LIMIT " + each, String.class);
    }

    /** Uses the newest process instance of each model that ran for the initiative. The others lead to the same pages. */
    private List<String> steps(String initiative, String pattern) {
        List<String> paths = new ArrayList<>();
        Set<String> models = new HashSet<>();
        walk(
                processes.computeIfAbsent(
                        initiative,
                        it -> client.get("auditor", "/api/initiatives/" + it + "/processes")
                                .must(200)
                                .body()),
                node -> {
                    if (!models.add(node.path("definition").asString())) {
                        return;
                    }
                    String path = pattern.replace("{id}", initiative)
                            .replace("{process}", node.path("id").asString());
                    if (path.contains("{element}")) {
                        Stream.concat(
                                        node.path("activeElements").valueStream(),
                                        node.path("finishedElements").valueStream())
                                .limit(1)
                                .forEach(it -> paths.add(path.replace("{element}", it.asString())));
                    } else {
                        paths.add(path);
                    }
                });
        return paths;
    }

    private static void walk(JsonNode node, java.util.function.Consumer<JsonNode> visit) {
        visit.accept(node);
        node.path("children").forEach(it -> walk(it, visit));
    }
}
