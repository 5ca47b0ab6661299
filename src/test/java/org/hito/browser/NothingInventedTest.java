package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.util.List;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.organisation.register.ActorKind;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfText;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Forms propose no placeholder person, firm, tick or achievement, and pages show none. */
@HitoTest
class NothingInventedTest {

    private static final String DESIGN = "design-organisation";
    private static final String SUBMISSION = "submit-milestone";
    private static final String[] PLACEHOLDERS = {"Empresa por invitar", "Persona por designar"};

    @LocalServerPort
    int port;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CreationFixture creation;

    @Autowired
    FormEntries entries;

    private Api api;
    private Stage stage;
    private PlainVisitor director;
    private String home;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        director = new PlainVisitor(port, as.cookie(stage.director()).getValue());
        home = "/initiatives/" + stage.initiative();
    }

    @Test
    void theSummaryStartsFromTheTeamsOwnWordsWithoutAchievements() {
        creation.workOn(stage, "formulate-hypothesis", data -> data.put("hypothesis", "El café de altura paga más."));
        creation.workUntil(stage, SUBMISSION);

        assertThat(form(SUBMISSION).parameters().toSingleValueMap())
                .containsEntry("summary", "El café de altura paga más.")
                .containsEntry("keyPoints[0].point", "")
                .hasEntrySatisfying("request", it -> assertThat(it).startsWith("Aprobar el hito 1"));
        assertThat(apiData(SUBMISSION).propertyNames()).containsExactlyInAnyOrder("summary", "request");

        director.send(director.form().tick("declaration", "true"), "complete");
        assertThat(stored(SUBMISSION).path("keyPoints")).isEmpty();

        creation.council(stage, Vote.APPROVE);
        creation.workUntil(stage, SUBMISSION);
        assertThat(form(SUBMISSION).parameters().getFirst("summary"))
                .isEqualTo(stored("define-vision").path("vision").asString());
    }

    @Test
    void seatsStartEmptyCanStayOpenAndAreShownAsOpen() throws IOException {
        reachTheDesign();
        for (JsonNode data : List.of(new StepsClient(api, stage).data(DESIGN), apiData(DESIGN))) {
            assertThat(data.path("advisorySeats"))
                    .hasSize(9)
                    .allSatisfy(it -> assertThat(it.toString()).isEqualTo("{\"firm\":\"\",\"holder\":\"\"}"));
        }

        PlainForm design = form(DESIGN)
                .fill("advisorySeats[0].firm", "Taller Ana")
                .fill("advisorySeats[0].holder", "Ana Mesa")
                .fill("advisorySeats[1].firm", "Hilos del Sur");
        assertThat(director.text()).contains("Un puesto puede quedar abierto").doesNotContain(PLACEHOLDERS);
        director.send(design.answer(), "complete");
        assertThat(director.errors()).contains("Cargo en la empresa");
        assertThat(director.form().parameters().toString()).doesNotContain(PLACEHOLDERS);
        Answers.submit(director, director.form().pick("advisorySeats[0].position", "Gerente"));

        assertThat(stored(DESIGN).at("/advisorySeats/8").toString()).isEqualTo("{}");
        creation.completeAllSteps(stage);
        String submitted = "?phase=STRUCTURING&round=1";
        byte[] pdf =
                Answer.bytes(mvc, 200, get(home + "/dossier.pdf" + submitted).with(as.visitor(stage.director())));
        for (String text : List.of(director.open(home + "/dossier" + submitted).text(), PdfText.withinPages(pdf))) {
            assertThat(text.replaceAll("\\s+", " "))
                    .containsSubsequence("Ana Mesa", "Gerente", "Hilos del Sur", "Puesto abierto", "Puesto abierto")
                    .doesNotContain(PLACEHOLDERS)
                    .doesNotContain("Presidente");
        }

        creation.council(stage, Vote.APPROVE);
        assertThat(form("name-advisers").parameters().toSingleValueMap())
                .containsEntry("seats[0].post", "MANAGER")
                .containsEntry("seats[1].post", "");
        assertThat(director.text()).contains("Hilos del Sur · Puesto abierto").doesNotContain(PLACEHOLDERS);
        assertThat(apiData("name-advisers").at("/seats/1").has("post")).isFalse();
        director.send(director.form(), "complete");
        assertThat(creation.openSteps(stage)).doesNotContain("name-advisers");
        assertThat(stored("name-advisers").toString()).doesNotContain("PRESIDENT");

        assertThat(form("propose-groups").parameters()).doesNotContainKey("groups[0].members");
        assertThat(apiData("propose-groups").at("/groups/0/members")).isEmpty();
    }

    @Test
    void aCorrectionOfAnOpenSeatChangesOnlyWhatWasTyped() {
        reachTheDesign();
        creation.workOn(stage, DESIGN);
        JsonNode before = stored(DESIGN).path("advisorySeats");

        PlainForm correction =
                director.open(home + "/dossier/" + DESIGN + "/correction").form();
        assertThat(correction.parameters().toString()).doesNotContain(PLACEHOLDERS);
        Answers.submit(
                director,
                correction.fill("advisorySeats[0].holder", "Ana Mesa").pick("advisorySeats[0].position", "Gerente"));

        JsonNode after = stored(DESIGN).path("advisorySeats");
        assertThat(after.at("/0/holder").asString()).isEqualTo("Ana Mesa");
        assertThat(after.valueStream().skip(1))
                .containsExactlyElementsOf(before.valueStream().skip(1).toList());
        JsonNode entry = api.get(stage.director(), "/api" + home + "/history?limit=200")
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().equals("task.corrected"))
                .findFirst()
                .orElseThrow();
        assertThat(director.open(home + "/history/" + entry.path("seq").asInt()).text())
                .contains("Ana Mesa", "Gerente")
                .doesNotContain("Presidente");
    }

    @Test
    void aRequestWithoutSeatsLeavesThemAllOpen() {
        reachTheDesign();

        creation.workOn(stage, DESIGN, data -> data.remove("advisorySeats"));

        assertThat(stored(DESIGN).path("advisorySeats")).hasSize(9).allMatch(JsonNode::isEmpty);
    }

    private void reachTheDesign() {
        for (int phase = 1; phase <= 2; phase++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        List.of("Taller Ana", "Hilos del Sur")
                .forEach(it -> community.addParticipant(stage.initiative(), it, ActorKind.FIRM));
        creation.workUntil(stage, DESIGN);
    }

    private PlainForm form(String step) {
        return director.open(task(step)).form();
    }

    private JsonNode apiData(String step) {
        return api.get(stage.director(), "/api" + task(step) + "/form").path("data");
    }

    private JsonNode stored(String form) {
        return entries.newest(stage.initiative(), form).orElseThrow().data();
    }

    private String task(String step) {
        return creation.open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .map(it -> "/tasks/" + it.id())
                .findFirst()
                .orElseThrow();
    }
}
