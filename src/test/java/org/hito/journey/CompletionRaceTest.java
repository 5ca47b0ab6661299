package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.testing.As;
import org.hito.testing.AtOnce;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/** Checks that if two users complete a task at once, one succeeds and the other gets a conflict error and changes nothing. */
@DemoTest
class CompletionRaceTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @RepeatedTest(5)
    void oneConcurrentCompletionSucceedsAndTheOtherGetsAConflict() throws Exception {
        ApiClient client = new ApiClient(port, as);
        String id = client.post(
                        "director",
                        "/api/initiatives",
                        Map.of(
                                "data",
                                new SchemaFiller(() -> "", Map.of())
                                        .fill(client.get("director", "/api/forms/register-initiative")
                                                .body())))
                .must(201)
                .body()
                .path("id")
                .asString();
        JsonNode task = client.get("director", "/api/tasks?initiative=" + id)
                .must(200)
                .body()
                .path("items")
                .get(0);
        String path = "/api/tasks/" + task.path("id").asString();
        String document = client.upload("director", id, "soporte.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
        Object data = Map.of(
                "data",
                new SchemaFiller(() -> document, Map.of())
                        .fill(client.get("director", path + "/form").body()));
        client.get("professional", "/api/me").must(200);

        List<Integer> statuses = AtOnce.run(
                () -> client.post("director", path + "/complete", data).status(),
                () -> client.post("professional", path + "/complete", data).status());

        assertThat(statuses).containsExactlyInAnyOrder(200, 409);
        assertThat(jdbc.queryForObject(
                        "SELECT count(*) FROM inbox_entry WHERE task = ?",
                        Integer.class,
                        task.path("id").asString()))
                .isEqualTo(1);
        assertThat(client.get("director", "/api/tasks?initiative=" + id)
                        .body()
                        .path("items")
                        .size())
                .isEqualTo(1);
    }
}
