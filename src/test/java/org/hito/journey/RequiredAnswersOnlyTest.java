package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that an initiative gets through its four creation phases and an operating year when all optional fields of the
 * phase forms are left empty.
 */
@AtDepth(Depth.THOROUGH)
class RequiredAnswersOnlyTest extends InitiativeJourney {

    private static final int MOST_TASKS = 200;

    @Autowired
    MockMvc mvc;

    @ParameterizedTest(name = "optional lists have a row: {0}")
    @ValueSource(booleans = {false, true})
    void laterStepsAndPagesCopeWithAbsentAnswers(boolean optionalRows) {
        for (int i = 0; i < MOST_TASKS && years() < 2; i++) {
            completeNextTask(optionalRows);
        }

        assertThat(years()).isEqualTo(2);
        List<String> pages = new ArrayList<>(
                List.of("", "/map", "/actors", "/commitments", "/needs", "/communications", "/history"));
        for (Phase phase : Phase.values()) {
            pages.add("/dossier?phase=" + phase);
            read("/dossier.pdf?phase=" + phase);
        }
        for (String page : pages) {
            assertThat(read(page)).as(page).doesNotContainPattern("[> «]null\\b");
        }
    }

    private String read(String page) {
        return Answer.of(mvc, 200, get("/initiatives/" + initiative + page).with(as.visitor("director")));
    }

    private int years() {
        return client.get("director", "/api/initiatives/" + initiative + "/years")
                .must(200)
                .body()
                .path("items")
                .size();
    }

    private void completeNextTask(boolean optionalRows) {
        for (String person : DemoUserDriver.EVERYBODY) {
            List<JsonNode> tasks = player.tasks(person, initiative);
            if (!tasks.isEmpty()) {
                String path = "/api/tasks/" + tasks.get(0).path("id").asString();
                JsonNode form = client.get(person, path + "/form").must(200).body();
                if (Files.exists(Path.of("forms/creation", form.at("/schema/id").asString() + ".form"))) {
                    removeOptional(form.path("schema"), optionalRows);
                }
                ObjectNode data = new SchemaFiller(() -> upload(person), Map.of()).fill(form);
                client.post(person, path + "/complete", Map.of("data", data)).must(200);
                return;
            }
        }
        throw new AssertionError("Nobody has a task");
    }

    private String upload(String person) {
        return client.upload(person, initiative, "estudio.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private static void removeOptional(JsonNode parent, boolean optionalRows) {
        if (parent.path("components") instanceof ArrayNode components) {
            components.removeIf(it -> !it.at("/validate/required").asBoolean(false)
                    && switch (it.path("type").asString()) {
                        case "group" -> false;
                        case "dynamiclist" ->
                            !optionalRows && it.path("allowAddRemove").asBoolean(false);
                        default -> true;
                    });
            components.forEach(it -> removeOptional(it, optionalRows));
        }
    }
}
