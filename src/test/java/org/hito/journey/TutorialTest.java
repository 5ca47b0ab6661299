package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.hito.platform.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Follows the tutorial through the API, and checks that the pages have the buttons that it names. */
@DemoTest
class TutorialTest {

    private static final String DIRECTOR = "director";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CommunityCalendar calendar;

    private ApiClient client;
    private DemoUserDriver player;
    private String tutorial;

    @BeforeEach
    void connect() throws IOException {
        client = new ApiClient(port, as);
        player = new DemoUserDriver(client);
        tutorial = Files.readString(Path.of("src/docs/getting-started.md"));
    }

    @Test
    void theStepsSolveEveryProblem() {
        assertThat(level("energia")).isEqualTo("AT_RISK");
        finishTheAction();
        receiveThePledge();
        assertThat(level("energia")).isEqualTo("ON_TRACK");
        collectTheCharge();
        assertThat(overdue()).isEmpty();

        resumeTheProject();
        assertThat(level("tecnologias")).isEqualTo("AT_RISK");
        resumeTheVote();
        approve("tecnologias", "chair", "council1", "council2", "council4");
        approve("construccion", "council4", "chair");

        assertThat(get("/api/portfolio").findValuesAsString("overall"))
                .hasSize(6)
                .containsOnly("ON_TRACK");
    }

    private void finishTheAction() {
        JsonNode action = overdue("Crear la red de montadores certificados");
        String page = action.path("url").asString().replace("#action-", "/actions/");
        assertOffers(DIRECTOR, page, "Save progress");
        client.post(DIRECTOR, "/api" + page, Map.of("progress", 100)).must(200);
    }

    private void receiveThePledge() {
        String page = overdue("Banco Aburrá").path("url").asString();
        assertOffers(DIRECTOR, page, "Record a receipt");
        submit(page + "/receipts", Map.of("day", today(), "amount", typed(35_000_000), "concept", "Desembolso"));
    }

    private void collectTheCharge() {
        String page = overdue("Mediciones Bello").path("url").asString();
        assertOffers(DIRECTOR, page, "Record a payment");
        JsonNode file = client.upload(DIRECTOR, id("energia"), "recibo.pdf", ApiClient.PDF)
                .must(201)
                .body();
        submit(
                page + "/payments",
                Map.of("day", today(), "amount", typed(2_300_000), "evidence", List.of(file.path("id"))));
    }

    private void resumeTheProject() {
        String initiative = id("tecnologias");
        JsonNode task = player.tasks(DIRECTOR, initiative).get(0);
        assertOffers(DIRECTOR, "/tasks/" + task.path("id").asString(), "Resume the project");
        player.complete(DIRECTOR, initiative, task, Map.of());
    }

    private void resumeTheVote() {
        String page = "/rounds/" + player.newestRound(id("tecnologias"));
        assertOffers("chair", page, "Resume matter");
        client.post("chair", "/api" + page + "/resume", Map.of()).must(200);
    }

    private void approve(String name, String... members) {
        String initiative = id(name);
        String round = "/api/rounds/" + player.newestRound(initiative);
        for (String member : members) {
            player.complete(member, initiative, player.tasks(member, initiative).get(0), Map.of());
        }
        assertThat(get(round).findValuesAsString("outcome")).anyMatch(it -> it.startsWith("APPROVED"));
    }

    private void assertOffers(String person, String page, String label) {
        assertThat(tutorial).contains("*" + label + "*");
        assertThat(client.page(as.session(person), page + "?lang=en")).contains(label);
    }

    private int typed(int amount) {
        assertThat(tutorial).contains("`" + amount + "`");
        return amount;
    }

    private void submit(String page, Map<String, Object> data) {
        ApiClient.Answer answer = client.post(DIRECTOR, "/api" + page, Map.of("data", data));
        assertThat(answer.status()).as(answer.raw().body()).isIn(200, 201);
    }

    private JsonNode overdue(String title) {
        assertThat(tutorial).contains(title);
        return overdue().stream()
                .filter(it -> it.path("title").asString().contains(title))
                .findFirst()
                .orElseThrow();
    }

    private List<JsonNode> overdue() {
        return get("/api/inbox")
                .path("items")
                .valueStream()
                .filter(it -> it.path("overdue").asBoolean())
                .toList();
    }

    private String level(String name) {
        return get("/api/initiatives/" + id(name) + "/status").path("overall").asString();
    }

    private String id(String name) {
        return get("/api/initiatives?q=" + name).at("/items/0/id").asString();
    }

    private JsonNode get(String path) {
        return client.get(DIRECTOR, path).must(200).body();
    }

    private String today() {
        return calendar.today().toString();
    }
}
