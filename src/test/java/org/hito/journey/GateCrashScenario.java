package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A crash test scenario in which the application is killed while users record project expenses and gate decisions
 * (whether a project goes on). After the restart, each acknowledged request must be applied once, the money must agree
 * with the decisions, and each project must have its next task.
 */
class GateCrashScenario {

    private static final int PROJECTS = Depth.of(2, 3);
    private static final int ANSWERS_BEFORE_THE_KILL = Depth.of(12, 30);
    private static final int AMOUNT = 7;

    private final DemoUserDriver player;
    private final List<String> projects = new ArrayList<>();
    private final AtomicInteger spendings = new AtomicInteger();
    private final Set<String> spent = ConcurrentHashMap.newKeySet();
    private final Set<String> decided = ConcurrentHashMap.newKeySet();
    private final String initiative;

    GateCrashScenario(ApiClient client) {
        player = new DemoUserDriver(client);
        initiative = player.register("Interrumpida");
        for (int n = 0; n < PROJECTS; n++) {
            String id = player.propose("director", initiative, Map.of("screeningCost", number(1_000_000)));
            player.complete("director", initiative, open(id).get(0), Map.of());
            projects.add(id);
        }
    }

    void work(CrashWorkers workers) {
        for (String id : projects) {
            workers.work(() -> spend(workers, id));
            workers.work(() -> decide(workers, id));
        }
    }

    boolean isInProgress() {
        return spent.size() + decided.size() >= ANSWERS_BEFORE_THE_KILL && !spent.isEmpty() && !decided.isEmpty();
    }

    void assertConsistent() {
        List<String> concepts = new ArrayList<>();
        for (String id : projects) {
            concepts.addAll(moneyAgrees(player.client(), id));
            assertThat(open(id)).as("the next step").hasSizeLessThanOrEqualTo(1);
        }
        assertThat(concepts).doesNotHaveDuplicates().containsAll(spent);
        List<String> submitted = history(player.client(), initiative, "task.submitted").stream()
                .map(it -> it.path("task").asString())
                .toList();
        assertThat(submitted).doesNotHaveDuplicates().containsAll(decided);
        assertThat(player.client()
                        .get("auditor", "/api/initiatives/" + initiative + "/history/verification")
                        .must(200)
                        .body()
                        .path("whole")
                        .asBoolean())
                .isTrue();
        projects.forEach(this::mustGoOn);
    }

    /** A fast worker may have finished the project before the kill, after which no money can be spent. */
    private void mustGoOn(String id) {
        boolean closed = player.client()
                .get("auditor", "/api/projects/" + id)
                .must(200)
                .body()
                .path("status")
                .asString()
                .equals("CLOSED");
        spendOnce(id).must(closed ? 409 : 201);
        open(id).forEach(task -> player.complete("director", initiative, task, Map.of()));
    }

    /** Returns the concepts of the project's expenses. */
    private static List<String> moneyAgrees(ApiClient client, String id) {
        JsonNode project =
                client.get("auditor", "/api/projects/" + id).must(200).body();
        List<JsonNode> rows = client.get("auditor", "/api/projects/" + id + "/spendings?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
        JsonNode budget = project.path("budget");
        assertThat(budget.path("spent").decimalValue())
                .isEqualByComparingTo(BigDecimal.valueOf((long) rows.size() * AMOUNT))
                .isLessThanOrEqualTo(budget.path("released").decimalValue());
        assertThat(project.path("decisions")
                        .valueStream()
                        .map(it -> it.path("released").decimalValue())
                        .reduce(BigDecimal.ZERO, BigDecimal::add))
                .as("what decisions released")
                .isEqualByComparingTo(budget.path("released").decimalValue());
        String initiative = project.path("initiative").asString();
        assertThat(history(client, initiative, "project.gate-decided").stream()
                        .filter(it -> it.path("project").asString().equals(id)))
                .hasSize(project.path("decisions").size());
        return rows.stream().map(it -> it.path("concept").asString()).toList();
    }

    private static List<JsonNode> history(ApiClient client, String initiative, String event) {
        List<JsonNode> found = new ArrayList<>();
        @Nullable String after = "";
        do {
            JsonNode page = client.get("auditor", "/api/initiatives/" + initiative + "/history?limit=200" + after)
                    .must(200)
                    .body();
            page.path("items")
                    .valueStream()
                    .filter(it -> it.path("event").asString().equals(event))
                    .forEach(it -> found.add(it.path("data")));
            after = page.path("next").isNull()
                    ? null
                    : "&after=" + page.path("next").asString();
        } while (after != null);
        return found;
    }

    private void spend(CrashWorkers workers, String id) {
        while (!workers.killed()) {
            ApiClient.Answer answer = spendOnce(id);
            if (answer.status() == 409) {
                return; // the project has passed its last gate
            }
            spent.add(answer.must(201).body().path("concept").asString());
            if (isInProgress()) {
                workers.waitForOthers();
            }
        }
    }

    private ApiClient.Answer spendOnce(String id) {
        return player.client()
                .post(
                        "professional",
                        "/api/projects/" + id + "/spendings",
                        Map.of(
                                "data",
                                Map.of(
                                        "amount",
                                        AMOUNT,
                                        "spentOn",
                                        TestClock.today().toString(),
                                        "concept",
                                        "Gasto " + spendings.incrementAndGet(),
                                        "payee",
                                        "Universidad",
                                        "purpose",
                                        "STUDIES")));
    }

    private void decide(CrashWorkers workers, String id) {
        List<JsonNode> open = open(id);
        while (!workers.killed() && !open.isEmpty()) {
            JsonNode task = open.get(0);
            player.complete("director", initiative, task, Map.of());
            decided.add(task.path("id").asString());
            if (isInProgress()) {
                workers.waitForOthers();
            }
            open = open(id);
        }
    }

    private List<JsonNode> open(String id) {
        return player.tasks("director", initiative).stream()
                .filter(it -> it.path("project").path("id").asString("").equals(id))
                .toList();
    }

    private static JsonNode number(int value) {
        return JsonMapper.shared().valueToTree(value);
    }
}
