package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.testing.Depth;
import tools.jackson.databind.JsonNode;

/**
 * A crash test scenario in which the application is killed while users complete the tasks of initiatives and projects.
 * After the restart, each acknowledged task must be complete, with exactly one next task open.
 */
class TaskCrashScenario {

    private static final int INITIATIVES = Depth.of(2, 4);

    private final ApiClient client;
    private final List<String> initiatives = new ArrayList<>();
    private final Set<String> answered = ConcurrentHashMap.newKeySet();

    TaskCrashScenario(ApiClient client) {
        this.client = client;
        for (int i = 0; i < INITIATIVES; i++) {
            String initiative = register(client);
            propose(client, initiative);
            initiatives.add(initiative);
        }
    }

    void work(CrashWorkers workers) {
        initiatives.forEach(it -> workers.work(() -> workOn(it, workers)));
    }

    boolean isInProgress() {
        return answered.size() >= INITIATIVES * 3;
    }

    void assertConsistent() {
        for (String initiative : initiatives) {
            List<String> submitted = submitted(client, initiative);
            assertThat(submitted).doesNotHaveDuplicates();
            assertThat(new HashSet<>(submitted)).containsAll(answeredIn(initiative));
            assertThat(client.get("auditor", "/api/initiatives/" + initiative + "/history/verification")
                            .must(200)
                            .body()
                            .path("whole")
                            .asBoolean())
                    .isTrue();
            assertThat(open(client, initiative).stream()
                            .filter(it -> it.path("project").isNull()))
                    .as("one step of a phase that is not before the council is open")
                    .hasSize(submitted(client, initiative, "MOBILISATION") ? 0 : 1);
            assertThat(open(client, initiative).stream()
                            .filter(it -> !it.path("project").isNull()))
                    .as("one step of a project that has not ended is open")
                    .hasSize(ended(client, initiative) ? 0 : 1);
        }
    }

    private String register(ApiClient client) {
        JsonNode form = client.get("director", "/api/forms/register-initiative")
                .must(200)
                .body();
        return client.post(
                        "director", "/api/initiatives", Map.of("data", new SchemaFiller(() -> "", Map.of()).fill(form)))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private void propose(ApiClient client, String initiative) {
        JsonNode form = client.get("director", "/api/forms/propose-project?initiative=" + initiative)
                .must(200)
                .body();
        client.post(
                        "director",
                        "/api/initiatives/" + initiative + "/projects",
                        Map.of("data", new SchemaFiller(() -> "", Map.of()).fill(form)))
                .must(201);
    }

    /** A fast worker may have finished the whole phase before the kill. */
    private static boolean submitted(ApiClient client, String initiative, String phase) {
        return client.get("director", "/api/initiatives/" + initiative)
                .must(200)
                .body()
                .path("milestones")
                .valueStream()
                .anyMatch(it -> it.path("phase").asString().equals(phase)
                        && it.path("status").asString().equals("SUBMITTED"));
    }

    private static boolean ended(ApiClient client, String initiative) {
        return client.get("director", "/api/projects?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .get(0)
                .path("status")
                .asString()
                .equals("CLOSED");
    }

    private void workOn(String initiative, CrashWorkers workers) {
        for (List<JsonNode> open = open(client, initiative); !open.isEmpty(); open = open(client, initiative)) {
            String id = open.get(open.size() - 1).path("id").asString();
            JsonNode form = client.get("director", "/api/tasks/" + id + "/form")
                    .must(200)
                    .body();
            SchemaFiller filler = new SchemaFiller(
                    () -> client.upload("director", initiative, "soporte.pdf", ApiClient.PDF)
                            .must(201)
                            .body()
                            .path("id")
                            .asString(),
                    Map.of());
            client.post("director", "/api/tasks/" + id + "/complete", Map.of("data", filler.fill(form)))
                    .must(200);
            answered.add(initiative + " " + id);
            if (isInProgress()) {
                workers.waitForOthers();
            }
        }
    }

    private Set<String> answeredIn(String initiative) {
        Set<String> tasks = new HashSet<>();
        answered.stream()
                .filter(it -> it.startsWith(initiative))
                .forEach(it -> tasks.add(it.substring(initiative.length() + 1)));
        return tasks;
    }

    private static List<JsonNode> open(ApiClient client, String initiative) {
        return client.get("director", "/api/tasks?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    private static List<String> submitted(ApiClient client, String initiative) {
        return client.get("auditor", "/api/initiatives/" + initiative + "/history?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().equals("task.submitted"))
                .map(it -> it.path("data").path("task").asString())
                .toList();
    }
}
