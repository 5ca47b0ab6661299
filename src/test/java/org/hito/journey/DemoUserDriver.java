package org.hito.journey;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A test helper that acts as the demo users, for example to register initiatives and complete tasks. It uses only the
 * REST API and the form schemas.
 */
public record DemoUserDriver(ApiClient client, Clock clock) {

    DemoUserDriver(ApiClient client) {
        this(client, TestClock.running());
    }

    public static final List<String> TEAM = List.of("director", "professional", "secretary");
    public static final List<String> COUNCIL =
            List.of("chair", "council1", "council2", "council3", "council4", "council5", "council6");
    static final List<String> EVERYBODY =
            Stream.concat(TEAM.stream(), COUNCIL.stream()).toList();

    /** Registers an initiative as the director and returns its id. */
    String register(String name) {
        JsonNode form = client.get("director", "/api/forms/register-initiative")
                .must(200)
                .body();
        ObjectNode data = new SchemaFiller(() -> "", Map.of(), clock).fill(form);
        data.put("name", name + " " + UUID.randomUUID());
        return client.post("director", "/api/initiatives", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    /** Proposes a project and returns its id. */
    String propose(String person, String initiative, Map<String, JsonNode> told) {
        JsonNode form = client.get(person, "/api/forms/propose-project?initiative=" + initiative)
                .must(200)
                .body();
        ObjectNode data = new SchemaFiller(() -> "", told, clock).fill(form);
        return client.post(person, "/api/initiatives/" + initiative + "/projects", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    /** Returns the id under which the working group form lists a person. */
    String offered(String initiative, String username) {
        String name = client.get(username, "/api/me")
                .must(200)
                .body()
                .path("displayName")
                .asString();
        return client.get("director", "/api/forms/form-working-group?initiative=" + initiative)
                .must(200)
                .body()
                .path("schema")
                .path("components")
                .valueStream()
                .flatMap(it -> it.path("values").valueStream())
                .filter(it -> it.path("label").asString().equals(name))
                .map(it -> it.path("value").asString())
                .findFirst()
                .orElseThrow();
    }

    /** Creates a working group with one member and returns its id. */
    String group(String initiative, String username) {
        return client.post(
                        "director",
                        "/api/initiatives/" + initiative + "/groups",
                        Map.of(
                                "data",
                                Map.of(
                                        "theme",
                                        "Logística",
                                        "purpose",
                                        "Exportar juntos",
                                        "members",
                                        List.of(offered(initiative, username)))))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    public List<JsonNode> tasks(String person, String initiative) {
        return client.get(person, "/api/tasks?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    /** @param told answers that override those derived from the schema, by key */
    void complete(String person, String initiative, JsonNode task, Map<String, JsonNode> told) {
        tryToComplete(person, initiative, task, told).must(200);
    }

    ApiClient.Answer tryToComplete(String person, String initiative, JsonNode task, Map<String, JsonNode> told) {
        String path = "/api/tasks/" + task.path("id").asString();
        JsonNode form = client.get(person, path + "/form").must(200).body();
        SchemaFiller filler = new SchemaFiller(
                () -> client.upload(person, initiative, "soporte.pdf", ApiClient.PDF)
                        .must(201)
                        .body()
                        .path("id")
                        .asString(),
                told,
                clock);
        Map<String, Object> body = Map.of("data", filler.fill(form));
        ApiClient.Answer answer = client.post(person, path + "/complete", body);
        // Old releases stored no source values, so the person confirms the rows that differ from their source.
        return answer.body().path("codes").toString().contains("SOURCE_")
                ? client.post(person, path + "/complete?confirm=SOURCE_ROW_REMOVED,SOURCE_VALUE_CHANGED", body)
                : answer;
    }

    public String newestRound(String initiative) {
        return client.get("chair", "/api/rounds?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .get(0)
                .path("id")
                .asString();
    }
}
