package org.hito.journey;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A helper for upgrade tests. Acting as the demo users, it completes the tasks that an earlier Hito version left open.
 */
record ReleasedWork(ApiClient client, DemoUserDriver player) {

    private static final int MOST_TASKS = 300;
    private static final List<String> ADVISERS =
            IntStream.rangeClosed(1, 9).mapToObj(n -> "advisor" + n).toList();
    private static final List<List<String>> GROUPS = List.of(DemoUserDriver.TEAM, DemoUserDriver.COUNCIL, ADVISERS);
    static final List<String> EVERYBODY =
            Stream.concat(DemoUserDriver.EVERYBODY.stream(), ADVISERS.stream()).toList();

    /**
     * Completes matching tasks until the condition holds. The team, the council and the advisers work in turn, each until it has nothing
     * left, so that few empty task lists are read.
     */
    void work(String initiative, Predicate<JsonNode> what, BooleanSupplier done) {
        int completed = 0;
        int idleGroups = 0;
        int group = 0;
        while (completed < MOST_TASKS && idleGroups < GROUPS.size()) {
            int before = completed;
            for (String person : GROUPS.get(group)) {
                List<JsonNode> open = initiative.isEmpty()
                        ? tasks(person, what)
                        : player.tasks(person, initiative).stream().filter(what).toList();
                if (!open.isEmpty()) {
                    ApiClient.Answer answer = player.tryToComplete(person, initiative, open.get(0), Map.of());
                    // Today's checks can find other gaps than the release did. The next list has the new task.
                    answer.must(answer.body().path("type").asString("").endsWith(":task-replaced") ? 409 : 200);
                    completed++;
                    if (done.getAsBoolean()) {
                        return;
                    }
                }
            }
            if (completed == before) {
                idleGroups++;
                group = (group + 1) % GROUPS.size();
            } else {
                idleGroups = 0;
            }
        }
        throw new AssertionError("The work has not ended after " + completed + " tasks");
    }

    List<JsonNode> tasks(String person, Predicate<JsonNode> which) {
        return client.get(person, "/api/tasks?limit=100")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(which)
                .toList();
    }

    String initiative(String name) {
        return client.get("auditor", "/api/initiatives?limit=100")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().startsWith(name))
                .map(it -> it.path("id").asString())
                .findFirst()
                .orElseThrow();
    }

    /** The years of an operating initiative, newest first. */
    List<JsonNode> years(String initiative) {
        return client.get("director", "/api/initiatives/" + initiative + "/years")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    void assertAuditLogIntact() {
        List<JsonNode> streams = client.get("auditor", "/api/audit/verification")
                .must(200)
                .body()
                .valueStream()
                .toList();
        if (streams.size() <= 10
                || !streams.stream().allMatch(it -> it.path("whole").asBoolean())) {
            throw new AssertionError("The trail is not whole: " + streams);
        }
    }
}
