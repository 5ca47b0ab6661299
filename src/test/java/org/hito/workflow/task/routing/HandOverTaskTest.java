package org.hito.workflow.task.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.People;
import org.hito.testing.Answer;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a task can be handed over only to a colleague who may do it, and that the audit log records who gave it to
 * whom.
 */
class HandOverTaskTest extends ReleaseTestBase {

    @Autowired
    People people;

    private Stage stage;
    private UUID professional;
    private String task;

    @BeforeEach
    void register() {
        stage = creation.registered();
        professional = creation.member(stage, "PROFESSIONAL");
        task = "/tasks/" + creation.open(stage).get(0).id();
    }

    @Test
    void theColleagueGetsTheTaskAndIsNotified() {
        assertThat(page(stage.director(), task)).contains(task + "/hand-over");
        assertThat(page(stage.director(), task + "/hand-over")).contains("value=\"" + username(professional));
        Answer.of(mvc, 422, post(task + "/hand-over").with(as.visitor(stage.director())));

        Answer.of(
                mvc,
                302,
                post(task + "/hand-over")
                        .param("person", username(professional))
                        .with(as.visitor(stage.director())));

        assertThat(creation.openSteps(stage)).isEmpty();
        assertThat(page(professional, "/inbox")).contains("le pasó la tarea «Formular la hipótesis»");
        assertThat(page(stage.director(), "/initiatives/" + stage.initiative() + "/history"))
                .contains("pasó la tarea «Formular la hipótesis» a "
                        + people.find(professional).orElseThrow().displayName());
        handOver(409, stage.director(), username(professional));
        assertThat(handOver(200, professional, username(stage.director()))).contains(username(stage.director()));
        creation.workOn(stage, "formulate-hypothesis");
        handOver(409, stage.director(), username(professional));
    }

    @Test
    void usersOutsideTheAudienceCannotHandOverOrReceiveATask() {
        UUID secretary = creation.member(stage, "SECRETARY");
        UUID stranger = creation.registered().director();

        assertThat(colleagues(stage.director(), task)).containsExactly(username(professional));
        for (String person :
                List.of(username(secretary), username(stranger), username(stage.director()), "nobody", "")) {
            handOver(422, stage.director(), person);
        }
        handOver(404, stranger, username(professional));
        handOver(404, secretary, username(professional));
        assertThat(creation.auditEvents(stage)).doesNotContain("task.handed-over");
    }

    @Test
    void aVoteIsNeverHandedOver() {
        creation.completeAllSteps(stage);
        UUID chair = creation.chair(stage);
        task = "/tasks/"
                + creation.open(new Stage(chair, stage.initiative(), stage.client()))
                        .get(0)
                        .id();

        assertThat(colleagues(chair, task)).isEmpty();
        handOver(422, chair, username(professional));
    }

    @Test
    void theRequesterCannotGetTheReviewOfTheirRequest() throws IOException {
        Map<String, String> files = new HashMap<>();
        for (String name :
                List.of("bpmn/requests/trip.bpmn", "forms/requests/ask-trip.form", "forms/requests/review-trip.form")) {
            String text = new ClassPathResource("demo/release/" + name).getContentAsString(StandardCharsets.UTF_8);
            files.put(
                    name,
                    text.replace(
                            "candidateGroups=\"director\"", "candidateGroups=\"director,professional,secretary\""));
        }
        activate(files);
        Answer.of(
                mvc,
                201,
                post("/api/requests")
                        .contentType("application/json")
                        .content(JsonMapper.shared()
                                .writeValueAsString(Map.of(
                                        "type",
                                        "trip",
                                        "initiative",
                                        stage.initiative(),
                                        "data",
                                        Map.of("purpose", "Feria", "cost", 900_000))))
                        .with(as.person(professional)));
        task = "/tasks/"
                + creation.open(stage).stream()
                        .filter(it -> it.form().equals("review-trip"))
                        .findFirst()
                        .orElseThrow()
                        .id();

        assertThat(colleagues(stage.director(), task)).containsExactly(username(creation.member(stage, "SECRETARY")));
        handOver(422, stage.director(), username(professional));
    }

    private List<String> colleagues(UUID person, String path) {
        return JsonPath.read(
                Answer.of(mvc, 200, get("/api" + path + "/colleagues").with(as.person(person))), "$.items[*].username");
    }

    private String handOver(int status, UUID person, String to) {
        return Answer.of(
                mvc,
                status,
                post("/api" + task + "/hand-over")
                        .contentType("application/json")
                        .content("{\"person\": \"" + to + "\"}")
                        .with(as.person(person)));
    }

    private String username(UUID person) {
        return people.find(person).orElseThrow().username();
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(person)));
    }
}
