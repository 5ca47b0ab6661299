package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.journey.ApiClient.Answer;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/** Checks that a request with an as-of date returns what the same request returned on that date. */
@DemoTest
@AtDepth(Depth.CI)
class AsOfViewTest {

    private static final int DAYS = Depth.of(6, 20);
    private static final Pattern OF_ONE = Pattern.compile("/api/(initiatives|projects)/\\{id}[^{]*");

    /** Excluded paths: files, and results computed over all data. */
    private static final Set<String> APART = Set.of(
            "/api/initiatives/{id}/dossier.pdf",
            "/api/initiatives/{id}/map.png",
            "/api/initiatives/{id}/map.svg",
            "/api/initiatives/{id}/proof.zip",
            "/api/initiatives/{id}/newsletter-contacts.csv",
            "/api/initiatives/{id}/history/verification");

    private static final List<String> PATHS = paths();

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    private ApiClient client;
    private DemoUserDriver player;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
        player = new DemoUserDriver(client, clock);
    }

    @Test
    void asOfResponsesEqualTheResponsesRecordedOnEachDay() {
        clock.moveTo(clock.instant());
        String id = player.register("Fecha de corte");
        String project = player.propose("director", id, Map.of());
        Map<String, Map<String, JsonNode>> answered = new LinkedHashMap<>();

        for (int day = 0; day < DAYS; day++) {
            DemoUserDriver.EVERYBODY.forEach(person -> player.tasks(person, id).stream()
                    .findFirst()
                    .ifPresent(task -> player.complete(person, id, task, Map.of())));
            answered.put(clock.instant().toString(), answers(id, project, ""));
            clock.advance(Duration.ofDays(1));
        }

        assertThat(answered.values().stream().distinct())
                .as("a life in which something happens")
                .hasSizeGreaterThan(DAYS / 2);
        List<String> different = new ArrayList<>();
        answered.forEach((at, then) -> {
            Map<String, JsonNode> asOf = answers(id, project, "at=" + at);
            then.forEach((asked, answer) -> compare(at + " " + asked + " ", answer, asOf.get(asked), different));
        });
        assertThat(different).isEmpty();
    }

    /** Lists the differences, because two long responses side by side are unreadable. */
    private static void compare(String where, JsonNode then, JsonNode asOf, List<String> different) {
        if (where.endsWith("/may") || where.endsWith("/fixed")) {
            // Nothing is permitted on a past date, so no reason is given for a single denial either.
            if (!asOf.isEmpty() || asOf.isString()) {
                different.add(where + " permits " + asOf);
            }
        } else if (then.isContainer() && then.getNodeType() == asOf.getNodeType() && then.size() == asOf.size()) {
            then.propertyStream()
                    .forEach(
                            it -> compare(where + "/" + it.getKey(), it.getValue(), asOf.path(it.getKey()), different));
            for (int n = 0; then.isArray() && n < then.size(); n++) {
                compare(where + "/" + n, then.get(n), asOf.get(n), different);
            }
        } else if (!then.equals(asOf)) {
            different.add(where + ": " + then + " was " + asOf);
        }
    }

    /** Returns all REST API responses about one initiative and its project. */
    private Map<String, JsonNode> answers(String id, String project, String at) {
        Map<String, JsonNode> answers = new LinkedHashMap<>();
        for (String asked : PATHS) {
            String path =
                    asked.replace("/initiatives/{id}", "/initiatives/" + id).replace("{id}", project);
            Answer answer = client.get("director", path + "?limit=200&" + at);
            answers.put(path, answer.status() == 200 ? answer.body() : IntNode.valueOf(answer.status()));
        }
        return answers;
    }

    private static List<String> paths() {
        return JsonMapper.shared()
                .readTree(Path.of("src/docs/openapi.json"))
                .path("paths")
                .propertyStream()
                .filter(it -> it.getValue().has("get")
                        && OF_ONE.matcher(it.getKey()).matches()
                        && !APART.contains(it.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
