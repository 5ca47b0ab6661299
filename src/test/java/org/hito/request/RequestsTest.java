package org.hito.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.impl.persistence.entity.SuspensionState;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.Round;
import org.hito.council.round.matter.ItemSummaries;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.dashboard.search.FileIndexer;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests requests (runs of chamber-defined processes) through the pages and the REST API, using the demo's process for
 * approving a trip.
 */
@AtDepth(Depth.CI)
class RequestsTest extends ReleaseTestBase {

    private static final String MODEL = "bpmn/requests/trip.bpmn";
    private static final int SMALL = 900_000;
    private static final int LARGE = 40_000_000;
    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck check;

    @Autowired
    FileIndexer files;

    private Stage stage;
    private UUID professional;

    /** Keeps the release between tests, because each activation takes seconds. */
    @Override
    @BeforeEach
    protected void restoreStandardRelease() {
        if (!releases.ownFiles(releases.active().id()).containsKey("forms/requests/ask-trip.form")) {
            activate(trip());
        }
        stage = creation.registered();
        professional = join("PROFESSIONAL");
    }

    @Test
    void aRequestIsSentBackCorrectedAndApproved() {
        JsonNode type = read(professional, "/api/request-types").path("items").get(0);
        assertThat(type.path("type").asString()).isEqualTo("trip");
        assertThat(type.path("schema").path("id").asString()).isEqualTo("ask-trip");
        JsonNode started = start(201, professional, SMALL);
        String path = "/requests/" + started.path("id").asString();
        assertThat(started.path("reference").asString()).matches("SOL-\\d{4}-\\d{3}");
        assertThat(started.path("status").asString()).isEqualTo("OPEN");
        assertThat(task(stage.director(), "review-trip")
                        .orElseThrow()
                        .path("subject")
                        .asString())
                .endsWith("Feria <b>grande</b>");

        review(stage.director(), "BACK");
        assertThat(page(professional, path + "/diagram")).containsSubsequence("Revisar el viaje", "Devolver");
        assertThat(task(stage.director(), "ask-trip")).isEmpty();
        assertThat(page(professional, "/tasks/" + taskId(professional, "ask-trip")))
                .contains("Falta la agenda");
        complete(professional, "ask-trip", Map.of("purpose", "Feria con agenda", "cost", SMALL));
        assertThat(read(stage.director(), "/api/tasks/" + taskId(stage.director(), "review-trip") + "/form")
                        .path("data")
                        .has("verdict"))
                .isFalse();
        review(stage.director(), "APPROVE");

        JsonNode ended = read(professional, "/api" + path);
        assertThat(ended.path("status").asString()).isEqualTo("ENDED");
        assertThat(ended.path("outcome").asString()).isEqualTo("Aprobada");
        assertThat(ended.path("reasons").valueStream().map(JsonNode::asString))
                .as("of the review that approved")
                .containsExactly("Falta la agenda");
        assertThat(page(professional, "/inbox"))
                .contains("Su solicitud " + started.path("reference").asString() + " terminó. Aprobada");
        assertThat(ended.path("subject").asString()).isEqualTo("Feria con agenda");
        assertThat(page(professional, path)).contains("Aprobada", "data-diagram", "Feria con agenda");
        send(409, professional, "/api" + path + "/cancel", Map.of("grounds", "Ya no"));
        assertThat(page(professional, list()))
                .contains(started.path("reference").asString(), "Solicitar un viaje");
        assertThat(read(professional, "/api/search?q=agenda").toString()).contains(path);
        assertThat(read(professional, "/api" + list()).at("/items/0/amount").asLong())
                .isEqualTo(SMALL);
        assertThat(read(professional, "/api/tables/requests.json").toString()).contains("Feria con agenda");
        assertThat(read(professional, "/api/initiatives/" + stage.initiative() + "/history?limit=200")
                        .toString())
                .contains("request.started", "request.revised", "request.ended", "Falta la agenda");
    }

    @Test
    void aResubmittedRequestIsComparedAndSummarisedInTheReadersLanguage(@Autowired ItemSummaries summaries) {
        Map<String, String> files = trip();
        files.put(
                MODEL,
                files.get(MODEL)
                        .replace(
                                "Gateway_Council\" targetRef=\"EndEvent_Denied",
                                "Gateway_Council\" targetRef=\"UserTask_CorrectTrip")
                        .replaceAll("<bpmn:(incoming|outgoing)>.*?</bpmn:\\1>", ""));
        activateUnchecked(files);
        try {
            start(201, professional, LARGE);
            review(stage.director(), "APPROVE");
            creation.council(stage, Vote.RETURN);
            complete(professional, "ask-trip", Map.of("purpose", "Feria", "cost", LARGE / 2));
            review(stage.director(), "APPROVE");
            Round round = creation.openRound(stage);

            assertThat(page(creation.chair(stage), "/rounds/" + round.id()))
                    .contains("<del>40.000.000</del>", "ahora 20.000.000");
            LocaleContextHolder.setLocale(Locale.ENGLISH);
            assertThat(summaries.of(round.item()))
                    .anyMatch(it -> it.contains("How much does it cost?") && it.contains("20,000,000"));
        } finally {
            LocaleContextHolder.resetLocaleContext();
            activateUnchecked(trip());
        }
    }

    @Test
    void councilCanReadARequestOnlyAfterItIsPutToTheVote() {
        String file = creation.upload(stage);
        String path = "/requests/"
                + send(
                                201,
                                professional,
                                "/api/requests",
                                body(Map.of("purpose", "Misión", "cost", LARGE, "quotes", List.of(file))))
                        .path("id")
                        .asString();
        UUID chair = creation.chair(stage);
        Answer.of(mvc, 404, get("/api" + path).with(as.person(chair)));
        assertThat(read(chair, "/api/initiatives/" + stage.initiative() + "/history?limit=200")
                        .toString())
                .doesNotContain("Misión");
        assertThat(read(professional, "/api/search?type=answer&q=mision").findValuesAsString("url"))
                .containsExactly(path);
        assertThat(read(chair, "/api/search?initiative=" + stage.initiative() + "&q=mision")
                        .path("results"))
                .isEmpty();

        review(stage.director(), "APPROVE");

        assertThat(read(chair, "/api/search?type=answer&q=mision").findValuesAsString("url"))
                .containsExactly(path + "/papers/1");
        files.indexNewFiles();
        assertThat(read(chair, "/api/search?type=file&q=pdf&initiative=" + stage.initiative())
                        .findValuesAsString("id"))
                .contains(file);

        Round round = creation.openRound(stage);
        assertThat(round.item().text()).contains("¿Se aprueba este viaje?", "Misión");
        assertThat(page(chair, round.item().papers().get(0).href())).contains("Misión", "Falta la agenda");
        assertThat(page(chair, path)).doesNotContain("data-diagram");
        Answer.bytes(mvc, 200, get("/documents/" + file).with(as.visitor(chair)));
        creation.council(stage, Vote.APPROVE);
        assertThat(read(chair, "/api" + path).path("outcome").asString()).isEqualTo("Aprobada");
        assertThat(page(professional, path)).contains("/rounds/" + round.id());
        assertThat(page(creation.person("auditor", "AUDITOR"), path)).contains("Misión");
        Answer.bytes(mvc, 200, get("/api/rounds/" + round.id() + "/proof.zip").with(as.person(chair)));
        send(409, professional, "/api" + path + "/cancel", Map.of("grounds", "Ya no"));
        send(409, chair, "/api/rounds/" + round.id() + "/reopen", Map.of("grounds", "Otra vez"));
    }

    @Test
    void aChangedOutcomeAndASlippedInDocumentAreFound() {
        UUID id = UUID.fromString(start(201, professional, LARGE).path("id").asString());
        review(stage.director(), "APPROVE");
        creation.council(stage, Vote.REJECT);
        assertThat(differences()).isEmpty();

        jdbc.sql("UPDATE request SET outcome = 'Aprobada' WHERE id = ?")
                .param(id)
                .update();
        jdbc.sql("""
                        INSERT INTO request_paper (request, number, item, content, at)
                        SELECT request, 2, gen_random_uuid(), content, at FROM request_paper WHERE request = ?
                        """).param(id).update();

        assertThat(differences()).contains("request", "request-paper");
    }

    @Test
    void aRejectionDeniesTheRequest() {
        String id = start(201, professional, LARGE).path("id").asString();
        review(stage.director(), "APPROVE");

        creation.council(stage, Vote.REJECT);

        assertThat(read(professional, "/api/requests/" + id).path("outcome").asString())
                .isEqualTo("No aprobada");
    }

    @Test
    void nobodyReviewsTheirOwnRequest() {
        String id = start(201, stage.director(), SMALL).path("id").asString();
        UUID chair = creation.chair(stage);

        assertThat(task(stage.director(), "review-trip")).isEmpty();
        String review = taskId(chair, "review-trip");
        send(
                404,
                stage.director(),
                "/api/tasks/" + review + "/complete",
                Map.of("data", Map.of("verdict", "APPROVE", "reasons", "Sí")));
        assertThat(page(chair, "/requests/" + id)).contains("/tasks/" + review);
        review(chair, "DENY");

        Answer.of(mvc, 404, get("/api/requests/" + id).with(as.person(chair)));
    }

    @Test
    void aRequesterWithASeatDoesNotVote() {
        UUID member = creation.chair(stage);
        jdbc.sql(
                        "INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, 'PROFESSIONAL', past_change())")
                .params(stage.initiative(), member)
                .update();
        start(201, member, LARGE);

        review(stage.director(), "APPROVE");

        assertThat(creation.openRound(stage).roll())
                .filteredOn(it -> member.equals(it.holder()))
                .singleElement()
                .matches(it -> !it.mayVote());
    }

    @Test
    void cancellingEndsTheVoteAndItsTasks() {
        String id = start(201, professional, LARGE).path("id").asString();
        review(stage.director(), "APPROVE");
        Round round = creation.openRound(stage);
        String cancel = "/api/requests/" + id + "/cancel";

        send(403, join("SECRETARY"), cancel, Map.of("grounds", "No es mía"));
        send(422, professional, cancel, Map.of("grounds", " "));
        JsonNode cancelled = send(200, professional, cancel, Map.of("grounds", "Se aplazó la feria"));

        assertThat(cancelled.path("status").asString()).isEqualTo("CANCELLED");
        assertThat(cancelled.path("outcome").isString()).isFalse();
        assertThat(cancelled.path("votes").get(0).path("status").asString()).isEqualTo("WITHDRAWN");
        assertThat(jdbc.sql("SELECT state FROM inbox_task WHERE business_key = ?")
                        .param(round.item().id().toString())
                        .query(String.class)
                        .list())
                .containsOnly("CANCELLED");
        send(409, professional, cancel, Map.of("grounds", "Otra vez"));
    }

    @Test
    void closingTheInitiativeCancelsItsRequests() {
        String id = start(201, professional, LARGE).path("id").asString();
        review(stage.director(), "APPROVE");

        send(
                200,
                stage.director(),
                "/api/initiatives/" + stage.initiative() + "/withdraw",
                Map.of("grounds", "Sin empresas"));

        assertThat(read(stage.director(), "/api/requests/" + id).path("status").asString())
                .isEqualTo("CANCELLED");
        start(409, professional, SMALL);
    }

    @Test
    void aRequestWaitsWithItsTimersWhileTheInitiativeIsOnHold() {
        String kept = start(201, professional, LARGE).path("id").asString();
        review(stage.director(), "APPROVE");
        String dropped = start(201, professional, SMALL).path("id").asString();
        String initiative = "/api/initiatives/" + stage.initiative();

        send(200, stage.director(), initiative + "/hold", Map.of("grounds", "Sin presupuesto"));

        assertThat(jdbc.sql("SELECT suspension_state_ FROM act_ru_execution WHERE business_key_ IN (?, ?)")
                        .params(kept, dropped)
                        .query(Integer.class)
                        .list())
                .containsOnly(SuspensionState.SUSPENDED.getStateCode());
        send(200, stage.director(), initiative + "/resume", Map.of("grounds", "Hay presupuesto"));
        creation.council(stage, Vote.APPROVE);
        assertThat(read(professional, "/api/requests/" + kept).path("outcome").asString())
                .isEqualTo("Aprobada");

        send(200, stage.director(), initiative + "/hold", Map.of("grounds", "Sin presupuesto"));
        send(200, stage.director(), initiative + "/withdraw", Map.of("grounds", "Sin empresas"));
        assertThat(read(professional, "/api/requests/" + dropped).path("status").asString())
                .isEqualTo("CANCELLED");
    }

    @Test
    void anOpenRequestFinishesOnItsOwnRelease() {
        String id = start(201, professional, SMALL).path("id").asString();

        activate(Map.of());

        assertThat(read(professional, "/api/request-types").path("items")).isEmpty();
        start(404, professional, SMALL);
        review(stage.director(), "BACK");
        complete(professional, "ask-trip", Map.of("purpose", "Feria", "cost", LARGE));
        review(stage.director(), "APPROVE");
        creation.council(stage, Vote.APPROVE);
        assertThat(page(professional, "/requests/" + id)).contains("Aprobada");
    }

    @Test
    void aRequestCanEndAtOnce() {
        Map<String, String> files = trip();
        files.put(
                MODEL,
                files.get(MODEL)
                        .replace(
                                "sourceRef=\"StartEvent_Requested\" targetRef=\"UserTask_ReviewTrip\"",
                                "sourceRef=\"StartEvent_Requested\" targetRef=\"Gateway_Limit\"")
                        .replace(
                                "sourceRef=\"UserTask_CorrectTrip\" targetRef=\"UserTask_ReviewTrip\"",
                                "sourceRef=\"UserTask_CorrectTrip\" targetRef=\"Gateway_Limit\"")
                        .replace("director,professional,secretary", "professional")
                        .replaceAll("<bpmn:(incoming|outgoing)>.*?</bpmn:\\1>", ""));
        activateUnchecked(files);
        try {
            start(403, stage.director(), SMALL);
            JsonNode ended = start(201, professional, SMALL);
            assertThat(ended.path("outcome").asString()).isEqualTo("Aprobada");
            send(
                    200,
                    professional,
                    "/api/requests/" + ended.path("id").asString() + "/cancel",
                    Map.of("grounds", "Error"));
        } finally {
            activateUnchecked(trip());
        }
    }

    @Test
    void thePageNamesTheExternalTaskThatARequestWaitsFor() {
        activateUnchecked(tripStartingWith("""
                <bpmn:serviceTask id="First" name="Reservar fondos" camunda:type="external" camunda:topic="trip-funds"/>
                """));
        try {
            String path =
                    "/requests/" + start(201, professional, SMALL).path("id").asString();
            assertThat(page(professional, path)).contains("Reservar fondos", "un sistema externo");
            send(200, professional, "/api" + path + "/cancel", Map.of("grounds", "Error"));
        } finally {
            activateUnchecked(trip());
        }
    }

    @Test
    void aBlockedStepNeverGoesToTheRequesterAndItsSkipIsShownToThoseWhoDecide() {
        activateUnchecked(tripStartingWith("""
                <bpmn:userTask id="First" name="Revisar la póliza" camunda:formRef="missing"
                  camunda:formRefBinding="deployment" camunda:candidateGroups="director"/>
                """));
        try {
            start(201, professional, LARGE);
            UUID admin = creation.person("admin", "ADMINISTRATOR");
            String incident = read(admin, "/api/incidents")
                    .valueStream()
                    .filter(it -> it.path("initiative")
                            .asString("")
                            .equals(stage.initiative().toString()))
                    .map(it -> "/api/incidents/" + it.path("id").asString())
                    .findFirst()
                    .orElseThrow();

            Map<String, Object> toRequester = Map.of("person", "colleague-" + professional, "grounds", "Está libre");
            assertThat(send(409, admin, incident + "/reassign", toRequester).toString())
                    .contains("Nadie revisa su propia solicitud");
            send(204, admin, incident + "/skip", Map.of("grounds", "No hay aseguradora"));
            UUID auditor = creation.person("auditor", "AUDITOR");
            JsonNode waiver = read(auditor, "/api/audit/waivers").at("/items/0");
            assertThat(waiver.path("grounds").asString()).isEqualTo("No hay aseguradora");
            assertThat(waiver.path("person").asString()).startsWith("admin");
            assertThat(page(auditor, "/audit/waivers?q=aseguradora")).contains("Revisar la póliza");

            assertThat(page(stage.director(), "/tasks/" + taskId(stage.director(), "review-trip")))
                    .contains("Revisar la póliza", "No hay aseguradora");
            review(stage.director(), "APPROVE");
            String document = creation.openRound(stage).item().papers().get(0).href();
            assertThat(page(creation.chair(stage), document)).contains("Revisar la póliza", "No hay aseguradora");
        } finally {
            activateUnchecked(trip());
        }
    }

    @Test
    void badInputAndStrangersAreRejected() {
        UUID stranger = creation.registered().director();
        String id = start(201, professional, SMALL).path("id").asString();

        assertThat(start(422, professional, 0).toString()).contains("cost");
        send(422, professional, "/api/requests", Map.of("type", "trip"));
        start(404, stranger, SMALL);
        start(403, creation.person("auditor", "AUDITOR"), SMALL);
        Answer.of(mvc, 404, get("/api/requests/" + id).with(as.person(stranger)));
        Answer.of(mvc, 404, get("/requests/" + id + "/papers/1").with(as.visitor(professional)));
        assertThat(read(professional, "/api" + list()).path("items")).hasSize(1);
    }

    @Test
    void theStartPageKeepsWhatWasTypedAfterAMistake() {
        String form = list() + "/new/trip";
        assertThat(page(professional, form)).contains("¿Para qué es el viaje?");

        assertThat(Answer.of(
                        mvc,
                        422,
                        post(form).param("purpose", "Rueda de negocios").with(as.visitor(professional))))
                .contains("Rueda de negocios");
        Answer.of(
                mvc,
                302,
                post(form)
                        .param("purpose", "Rueda de negocios")
                        .param("cost", "500.000")
                        .with(as.visitor(professional)));

        assertThat(page(professional, list())).contains("Rueda de negocios");
        assertThat(jdbc.sql("SELECT data::jsonb ->> 'cost' FROM inbox_entry WHERE initiative = ? AND form = 'ask-trip'")
                        .param(stage.initiative())
                        .query(String.class)
                        .single())
                .isEqualTo("500000");
    }

    @Test
    void aRequesterWhoHasLeftTheTeamNoLongerCorrectsTheRequest() {
        String path =
                "/api/requests/" + start(201, professional, SMALL).path("id").asString();
        review(stage.director(), "BACK");
        String correction = "/api/tasks/" + taskId(professional, "ask-trip");
        Api api = new Api(mvc, as);

        api.call(
                204,
                stage.director(),
                "DELETE /api/initiatives/" + stage.initiative() + "/team/"
                        + api.get(professional, "/api/me").path("username").asString(),
                null);

        api.call(404, professional, "GET " + path, null);
        api.call(404, professional, "POST " + correction + "/complete", Map.of("data", Map.of()));
        assertThat(task(stage.director(), "ask-trip")).isPresent();
    }

    private static Map<String, String> trip() {
        Map<String, String> files = new HashMap<>();
        for (String name : List.of(
                MODEL,
                "forms/requests/ask-trip.form",
                "forms/requests/review-trip.form",
                "i18n/forms_en.properties",
                "i18n/models_en.properties")) {
            try {
                files.put(
                        name, new ClassPathResource("demo/release/" + name).getContentAsString(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    /** @param step an element with the id {@code First} */
    private static Map<String, String> tripStartingWith(String step) {
        Map<String, String> files = trip();
        String start = "sourceRef=\"StartEvent_Requested\"";
        files.put(
                MODEL,
                files.get(MODEL)
                        .replace(start, "sourceRef=\"First\"")
                        .replaceAll("<bpmn:(incoming|outgoing)>.*?</bpmn:\\1>", "")
                        .replaceFirst(
                                "<bpmn:sequenceFlow ",
                                step + "<bpmn:sequenceFlow id=\"ToFirst\" " + start + " targetRef=\"First\"/>$0"));
        return files;
    }

    private List<String> differences() {
        return check.findAll().stream()
                .filter(it -> it.stream().equals("initiative:" + stage.initiative()))
                .map(Difference::kind)
                .toList();
    }

    private UUID join(String role) {
        UUID person = creation.person("colleague", role);
        send(
                201,
                stage.director(),
                "/api/initiatives/" + stage.initiative() + "/team",
                Map.of("person", "colleague-" + person, "role", role));
        return person;
    }

    private String list() {
        return "/initiatives/" + stage.initiative() + "/requests";
    }

    private JsonNode start(int status, UUID person, int cost) {
        return send(status, person, "/api/requests", body(Map.of("purpose", "Feria <b>grande</b>", "cost", cost)));
    }

    private Map<String, Object> body(Map<String, Object> data) {
        return Map.of("type", "trip", "initiative", stage.initiative(), "data", data);
    }

    private void review(UUID person, String verdict) {
        complete(person, "review-trip", Map.of("verdict", verdict, "reasons", "Falta la agenda"));
    }

    private void complete(UUID person, String form, Map<String, Object> data) {
        send(200, person, "/api/tasks/" + taskId(person, form) + "/complete", Map.of("data", data));
    }

    private String taskId(UUID person, String form) {
        return task(person, form).orElseThrow().path("id").asString();
    }

    private Optional<JsonNode> task(UUID person, String form) {
        return read(person, "/api/tasks?initiative=" + stage.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("form").asString().equals(form))
                .findFirst();
    }

    private JsonNode send(int status, UUID person, String path, Map<String, Object> body) {
        return JSON.readTree(Answer.of(mvc, status, post(path).with(as.person(person)), JSON.writeValueAsString(body)));
    }

    private JsonNode read(UUID person, String path) {
        return JSON.readTree(Answer.of(mvc, 200, get(path).with(as.person(person))));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }

    @Test
    void aForgedAmountWarnsOnTheRequestInItsListsAndInTheApi(@Value("${spring.datasource.url}") String url)
            throws SQLException {
        String id = start(201, professional, SMALL).path("id").asString();
        UUID auditor = creation.person("auditor", "AUDITOR");
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            JdbcClient owner = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            owner.sql("SET session_replication_role = replica").update();
            String change = "UPDATE inbox_entry SET data = replace(data, ?, ?) WHERE business_key = ?";
            owner.sql(change).params("\"cost\":", "\"cost\":9", id).update();

            assertThat(page(auditor, "/requests/" + id)).contains("fuera de Hito");
            assertThat(page(auditor, "/audit/requests")).contains("No coincide con el historial");
            assertThat(page(professional, list())).contains("fuera de Hito");
            assertThat(read(professional, "/api" + list()).at("/items/0").has("integrityWarning"))
                    .isTrue();

            owner.sql(change).params("\"cost\":9", "\"cost\":", id).update();
            assertThat(page(auditor, "/requests/" + id)).doesNotContain("fuera de Hito");
        }
    }
}
