package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks that a phase's answers can be corrected until its milestone is submitted, and that their effects are updated. */
@HitoTest
class CorrectionTest {

    private static final String RIGHT = "Lo que de verdad se quería decir de la región";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JsonMapper json;

    @Autowired
    RecordCheck records;

    private Stage stage;

    @BeforeEach
    void aDirectorHasRegistered() {
        stage = fixture.registered();
    }

    @Test
    void correctingAFinishedStepLogsItsReasonAndTheOldAndNewValues() {
        fixture.workUntil(stage, "assess-environment");
        assertThat(may("formulate-hypothesis")).containsExactly("correct");
        String form = "formulate-hypothesis";
        ObjectNode data = standing(form);
        String before = data.path("hypothesis").asString();
        send(400, post(path(form)), data.deepCopy().put("correctionGrounds", "Nada cambia"));

        correct(200, form, it -> it.put("hypothesis", RIGHT));
        assertThat(section(form, "data.hypothesis")).containsExactly(RIGHT);
        assertThat(section(form, "earlier")).containsExactly(1);
        assertThat(records.on(initiative() + "/dossier")).isEmpty();
        String record = by(200, stage.director(), get("/api" + initiative() + "/history?limit=200"), null);
        assertThat(JsonPath.<List<Object>>read(
                        record, "$.items[?(@.event=='task.corrected')].data.data.hypothesis['before','after']"))
                .hasToString("[{\"before\":\"" + before + "\",\"after\":\"" + RIGHT + "\"}]");
        assertThat(JsonPath.<List<String>>read(record, "$.items[?(@.event=='task.corrected')].summary"))
                .isNotEmpty()
                .allMatch(it -> it.endsWith(": Se leyó mal"));
    }

    @Test
    void aCorrectionRejectsAFuturePublicationDate() {
        fixture.workUntil(stage, "assess-environment");

        String refused = correct(
                422,
                "formulate-hypothesis",
                it -> ((ObjectNode) it.path("analyses").get(0))
                        .put("published", TestClock.today().plusYears(1).toString()));

        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("analyses[0].published");
    }

    @Test
    void theHistoryShowsACorrectionWithTheFormsLabels() {
        fixture.workUntil(stage, "identify-actors");
        correct(200, "formulate-hypothesis", it -> it.put("hypothesis", RIGHT));
        String record = by(200, stage.director(), get("/api" + initiative() + "/history?limit=200"), null);
        int entry = JsonPath.<List<Integer>>read(record, "$.items[?(@.event=='task.corrected')].seq")
                .get(0);

        assertThat(visit(200, get(initiative() + "/history/" + entry)))
                .contains(
                        "corrigió «Formular la hipótesis»",
                        ">La apuesta › Enunciado de la hipótesis</",
                        RIGHT,
                        ">Justificación</",
                        "Se leyó mal")
                .doesNotContain("data.hypothesis", "UserTask_");
        assertThat(visit(200, get(initiative() + "/history/" + entry + "?lang=en")))
                .contains(">The proposition › Hypothesis</", ">Reasons</")
                .doesNotContain("data.hypothesis", "UserTask_");
    }

    @Test
    void onlyUsersWhoMayDoAStepCanCorrectIt() {
        fixture.workUntil(stage, "assess-environment");
        String form = path("formulate-hypothesis");
        by(200, member("PROFESSIONAL"), get(form), null);
        by(403, member("SECRETARY"), get(form), null);
        by(403, fixture.chair(stage), get(form), null);
        by(404, fixture.person("stranger", "DIRECTOR"), get(form), null);
        by(403, member("PROFESSIONAL"), get(path("register-initiative")), null);
        by(404, stage.director(), get(path("plan-actions")), null);
        by(404, stage.director(), get(path("nothing")), null);
    }

    @Test
    void aSubmittedDossierCannotBeCorrectedUntilItIsReturned() {
        fixture.completeAllSteps(stage);
        assertThat(may("formulate-hypothesis")).isEmpty();
        by(409, stage.director(), get(path("formulate-hypothesis")), null);
        by(409, stage.director(), get(path("register-initiative")), null);
        fixture.council(stage, Vote.RETURN);
        correct(200, "formulate-hypothesis", it -> it.put("hypothesis", RIGHT));
    }

    @Test
    void aCorrectionThatOpensAGapReturnsToTheJustification() {
        fixture.workUntil(stage, "submit-milestone");

        correct(200, "assess-environment", it -> it.put("politicalWillGrounds", RIGHT));
        assertThat(fixture.openSteps(stage)).containsExactly("submit-milestone");

        correct(200, "assess-environment", it -> it.put("politicalWill", "NONE"));
        assertThat(section("assess-environment", "data.politicalWill")).containsExactly("NONE");
        assertThat(fixture.openSteps(stage)).containsExactly("justify-gaps");
    }

    @ParameterizedTest
    @CsvSource({"formulate-hypothesis, hypothesis", "register-initiative, opportunity"})
    void aReasonIsNeededOnlyOnceTheCouncilHasSeenTheAnswers(String form, String key) {
        fixture.workUntil(stage, "assess-environment");
        String before = standing(form).path(key).asString();

        send(200, post(path(form)), standing(form).put(key, RIGHT));

        String history = by(200, stage.director(), get("/api" + initiative() + "/history?limit=200"), null);
        assertThat(JsonPath.<List<String>>read(history, "$.items[?(@.event=~/.*corrected/)].data.data." + key + ".*"))
                .containsExactlyInAnyOrder(before, RIGHT);
        assertThat(records.on(initiative() + "/dossier")).isEmpty();

        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);

        String refused = send(422, post(path(form)), standing(form).put(key, before));
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("correctionGrounds");
    }

    @Test
    void correctionsUpdatePledgesButCannotGoBelowTheAmountReceived() {
        fixture.workUntil(stage, "record-commitments");
        fixture.work(stage, data -> {
            ArrayNode rows = data.putArray("commitments");
            rows.add(money("Empresa Cumplida", 5_000_000));
            rows.add(money("Empresa Pendiente", 2_000_000));
        });
        correct(200, "record-commitments", it -> amount(it, 1, 3_000_000));
        assertThat(promised("Empresa Pendiente")).containsExactly(3_000_000);

        String id = JsonPath.<List<String>>read(
                        contributions(), "$.items[?(@.organisation.name=='Empresa Cumplida')].id")
                .get(0);
        ObjectNode receipt = json.createObjectNode()
                .put("day", TestClock.today().toString())
                .put("amount", 1_000_000)
                .put("concept", "Primer giro");
        send(200, post("/api/contributions/" + id + "/receipts"), receipt);
        String refused = correct(409, "record-commitments", it -> amount(it, 0, 500_000));
        assertThat(JsonPath.<String>read(refused, "$.detail")).contains("Empresa Cumplida", "1.000.000");
        assertThat(promised("Empresa Cumplida")).containsExactly(5_000_000);
        correct(200, "record-commitments", it -> amount(it, 0, 6_000_000));
        assertThat(promised("Empresa Cumplida"))
                .as("more undoes nothing that came in")
                .containsExactly(6_000_000);
        correct(200, "record-commitments", it -> amount(it, 1, 4_000_000));
        assertThat(promised("Empresa Pendiente")).containsExactly(4_000_000);
    }

    @Test
    void correctingAParticipantsNameUpdatesItEverywhere() {
        String wrong = "Constructora Cordilera " + UUID.randomUUID();
        String right = wrong.replace("Cordilera", "Cordillera");
        identify(wrong);
        fixture.workUntil(stage, "record-commitments");
        fixture.work(stage, data -> data.putArray("commitments").add(money(wrong, 5_000_000)));

        ObjectNode data = standing("identify-actors");
        row(data, wrong).put("name", right).put("municipality", "Jericó");
        send(200, post(path("identify-actors") + "?confirm=ORGANISATION_RENAMED"), data);
        assertThat(actors()).contains(right, "Jericó").doesNotContain(wrong);
        assertThat(promised(right)).containsExactly(5_000_000);

        ObjectNode commitments = standing("record-commitments");
        amount(commitments, 0, 6_000_000);
        assertThat(send(409, post(path("record-commitments")), commitments)).contains("SOURCE_VALUE_CHANGED", right);
        send(200, post(path("record-commitments") + "?confirm=SOURCE_VALUE_CHANGED"), commitments);
        assertThat(promised(right)).containsExactly(6_000_000);
        assertThat(actors()).doesNotContain(wrong);
        assertThat(visit(200, get(initiative() + "/dossier"))).contains(right + " (se escribió «" + wrong + "»)");
    }

    @Test
    void aCorrectionThatMergesTwoOrganisationsAsksFirst() {
        String typed = "Rehabilitación " + UUID.randomUUID();
        String other = "Bordados " + UUID.randomUUID();
        send(
                201,
                post("/api/actors"),
                json.createObjectNode().put("name", other).put("kind", "FIRM"));
        identify(typed);
        fixture.workUntil(stage, "record-commitments");
        fixture.work(stage, data -> data.putArray("commitments").add(money(typed, 5_000_000)));

        ObjectNode data = standing("identify-actors").put("correctionGrounds", "Es la misma");
        row(data, typed).put("name", other);

        assertThat(send(409, post(path("identify-actors")), data))
                .contains("ORGANISATIONS_MERGED", typed, other, "No se puede deshacer");
        assertThat(promised(typed)).as("only asked").containsExactly(5_000_000);

        send(200, post(path("identify-actors") + "?confirm=ORGANISATIONS_MERGED"), data);
        assertThat(promised(other)).containsExactly(5_000_000);
    }

    @Test
    void theDossierShowsTheNewNameOfARenamedOrganisation() {
        String typed = "Hilos " + UUID.randomUUID();
        String renamed = "Hilaturas " + UUID.randomUUID();
        identify(typed);
        String found = by(200, stage.director(), get("/api/actors").param("q", typed), null);
        String id = JsonPath.<List<String>>read(found, "$.items[*].id").get(0);

        send(
                200,
                put("/api/actors/" + id),
                json.createObjectNode().put("name", renamed).put("kind", "FIRM"));

        assertThat(actors()).contains(renamed).doesNotContain(typed);
        assertThat(visit(200, get(initiative() + "/dossier"))).contains(renamed + " (se escribió «" + typed + "»)");
        assertThat(row(standing("identify-actors"), typed).path("name").asString())
                .isEqualTo(typed);
    }

    @Test
    void aRemovedParticipantStaysEnrolledOnlyIfItHasACommitment() {
        String idle = "Nadie " + UUID.randomUUID();
        String committed = "Quien se comprometió " + UUID.randomUUID();
        identify(idle, committed);
        fixture.workUntil(stage, "record-commitments");
        fixture.work(stage, data -> data.putArray("commitments").add(money(committed, 5_000_000)));

        correct(200, "identify-actors", it -> {
            ArrayNode rows = (ArrayNode) it.path("actors");
            rows.remove(rows.size() - 1);
            rows.remove(rows.size() - 1);
        });

        assertThat(actors()).contains(committed).doesNotContain(idle);
        assertThat(promised(committed)).containsExactly(5_000_000);
    }

    /** Completes the step, adding these names to the participants. */
    private void identify(String... names) {
        fixture.workUntil(stage, "identify-actors");
        fixture.work(stage, data -> {
            ArrayNode rows = (ArrayNode) data.path("actors");
            for (String name : names) {
                rows.add(((ObjectNode) rows.get(0)).deepCopy().put("name", name));
            }
        });
    }

    private static ObjectNode row(ObjectNode data, String name) {
        return (ObjectNode) data.path("actors")
                .valueStream()
                .filter(it -> it.path("name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String actors() {
        return by(200, stage.director(), get("/api" + initiative() + "/actors"), null);
    }

    @Test
    void correctingTheRegistrationRenamesTheInitiative() {
        String name = "Cacao fino " + UUID.randomUUID();
        correct(200, "register-initiative", it -> it.put("name", name));
        assertThat(JsonPath.<String>read(by(200, stage.director(), get("/api" + initiative()), null), "$.name"))
                .isEqualTo(name);
        assertThat(section("register-initiative", "data.name")).containsExactly(name);
        assertThat(by(200, stage.director(), get("/api" + initiative() + "/history"), null))
                .contains("initiative.registration-corrected");
    }

    @Test
    void theCorrectionPageIsPrefilledAndKeepsInputAfterAnError() {
        fixture.workUntil(stage, "identify-actors");
        String page = initiative() + "/dossier/formulate-hypothesis/correction";
        assertThat(visit(200, get(initiative() + "/dossier"))).contains(page);
        assertThat(visit(200, get(page)))
                .contains(standing("formulate-hypothesis").path("hypothesis").asString());
        assertThat(visit(422, post(page).param("hypothesis", RIGHT).param("_action", "complete")))
                .contains(RIGHT, "¿Qué se corrige y por qué?");
        assertThat(visit(200, get(page))).contains(RIGHT, "Este es su borrador");
    }

    private String visit(int status, MockHttpServletRequestBuilder request) {
        return answered(status, request.accept("text/html").with(as.visitor(stage.director())));
    }

    private ObjectNode money(String actor, int amount) {
        return json.createObjectNode()
                .put("actor", actor)
                .put("kindOfCommitment", "MONEY")
                .put("description", "Aporte al arranque")
                .put("amount", amount)
                .put("currency", "COP")
                .put("signatory", "Quien firma")
                .put("until", TestClock.today().plusYears(1).toString());
    }

    private static void amount(ObjectNode data, int row, int amount) {
        ((ObjectNode) data.path("commitments").path(row)).put("amount", amount);
    }

    private List<Integer> promised(String contributor) {
        return JsonPath.read(contributions(), "$.items[?(@.organisation.name=='" + contributor + "')].amount");
    }

    private String contributions() {
        return by(200, stage.director(), get("/api/contributions?initiative=" + stage.initiative()), null);
    }

    private String correct(int status, String form, Consumer<ObjectNode> change) {
        ObjectNode data = standing(form).put("correctionGrounds", "Se leyó mal");
        change.accept(data);
        return send(status, post(path(form)), data);
    }

    /** Returns the answers as the REST API provides them, without the read-only ones. */
    private ObjectNode standing(String form) {
        String handed = by(200, stage.director(), get(path(form)), null);
        ObjectNode data = (ObjectNode) json.readTree(handed).path("data");
        if (form.equals("register-initiative")) {
            data.remove(List.of("plannedM1", "plannedM2", "plannedM3", "plannedM4", "professional", "secretary"));
        }
        return data;
    }

    private List<String> may(String form) {
        return section(form, "may[*]");
    }

    private <T> List<T> section(String form, String what) {
        String dossier = by(200, stage.director(), get("/api" + initiative() + "/dossier?phase=MOBILISATION"), null);
        return JsonPath.read(dossier, "$.dossiers[0].sections[?(@.form=='" + form + "')]." + what);
    }

    private UUID member(String role) {
        return fixture.member(stage, role);
    }

    private String initiative() {
        return "/initiatives/" + stage.initiative();
    }

    private String path(String form) {
        return "/api" + initiative() + "/dossier/" + form + "/correction";
    }

    private String send(int status, MockHttpServletRequestBuilder request, ObjectNode data) {
        return by(
                status,
                stage.director(),
                request,
                json.createObjectNode().set("data", data).toString());
    }

    private String by(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        if (body != null) {
            request.contentType("application/json").content(body);
        }
        return answered(status, request.with(as.person(person)));
    }

    private String answered(int status, MockHttpServletRequestBuilder request) {
        try {
            MockHttpServletResponse answer = mvc.perform(request).andReturn().getResponse();
            String content = new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
            assertThat(answer.getStatus()).as(content).isEqualTo(status);
            return content;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
