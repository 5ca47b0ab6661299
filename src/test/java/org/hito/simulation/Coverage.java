package org.hito.simulation;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** Counts how often each writing operation of the OpenAPI document has succeeded in a run. */
final class Coverage {

    private static final Map<String, String> SUMMARIES = writingOperations();

    private final Map<String, Integer> successes = new HashMap<>();
    private final Map<String, String> lastRefusals = new HashMap<>();
    private final Map<Long, Integer> pairs = new TreeMap<>();

    /** Such as {@code POST /rounds/{}/recall}. */
    static Set<String> operations() {
        return SUMMARIES.keySet();
    }

    /** The route without its query and the names of its variables. */
    static String key(String route) {
        return route.replaceFirst("\\?.*", "")
                .replaceAll("\\{[^}]*}", "{}")
                .replaceFirst("^(\\w+ /(?:records|comments)|PUT /community)/[^/]+", "$1/{}");
    }

    static String summary(String route) {
        return Objects.requireNonNull(SUMMARIES.get(key(route)), route);
    }

    void count(String route, Reply reply) {
        if (reply.succeeded()) {
            successes.merge(key(route), 1, Integer::sum);
        } else {
            lastRefusals.put(key(route), reply.summary());
        }
    }

    /** @param succeeded how many of the pair's two calls succeeded */
    void countPair(long succeeded) {
        pairs.merge(succeeded, 1, Integer::sum);
    }

    int pairs() {
        return pairs.values().stream().mapToInt(it -> it).sum();
    }

    String report() {
        StringBuilder report = new StringBuilder(
                "%d of %d writing operations succeeded%n".formatted(successes.size(), SUMMARIES.size()));
        if (!pairs.isEmpty()) {
            report.append("%d raced pairs, by the number of calls that succeeded: %s%n".formatted(pairs(), pairs));
        }
        operations().stream()
                .sorted(Comparator.comparing(it -> -successes.getOrDefault(it, 0)))
                .forEach(it -> report.append("%7d %s%s%n"
                        .formatted(
                                successes.getOrDefault(it, 0),
                                it,
                                successes.containsKey(it) ? "" : ": " + reason(it))));
        return report.toString();
    }

    private String reason(String operation) {
        return NotSimulated.reason(operation)
                .orElseGet(() -> lastRefusals.containsKey(operation)
                        ? "always refused, last with " + lastRefusals.get(operation)
                        : "these seeds gave no occasion for it");
    }

    private static Map<String, String> writingOperations() {
        Map<String, String> summaries = new TreeMap<>();
        JsonMapper.shared()
                .readTree(Path.of("src/docs/openapi.json"))
                .path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                    if (!method.equals("get")) {
                        summaries.put(
                                key(method.toUpperCase(Locale.ROOT) + " " + path.substring("/api".length())),
                                operation.path("summary").asString());
                    }
                }));
        return summaries;
    }
}
