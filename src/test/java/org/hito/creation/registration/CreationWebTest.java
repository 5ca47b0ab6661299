package org.hito.creation.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import jakarta.servlet.http.Cookie;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.SchemaClient;
import org.hito.identity.token.Tokens;
import org.hito.initiative.Phase;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.testing.TestClock;
import org.hito.workflow.task.command.FormCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests initiatives, their dossier and their participants through the REST API and the pages without JavaScript. */
@HitoTest
@ExtendWith(SendsTwice.class)
class CreationWebTest {

    private static final String GROUNDS = "{\"grounds\":\"Se espera a un socio\"}";

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    As as;

    @Autowired
    Tokens tokens;

    @Autowired
    JsonMapper json;

    @Autowired
    FormCommands commands;

    @Test
    void aDirectorRegistersByApiAndReadsItBack() throws Exception {
        Stage other = fixture.registered();
        UUID director = other.director();
        String body = json.createObjectNode()
                .set("data", registration(director, "Cacao fino " + director))
                .toString();
        String created = api(201, director, post("/api/initiatives"), body);
        String id = JsonPath.read(created, "$.id");
        assertThat(JsonPath.<List<String>>read(created, "$.milestones[*].phase"))
                .containsExactly("MOBILISATION", "STRATEGY", "STRUCTURING", "IMPLEMENTATION");
        assertThat(JsonPath.<String>read(created, "$.status")).isEqualTo("IN_CREATION");
        String read = api(200, director, get("/api/initiatives/" + id), null);
        assertThat(JsonPath.<String>read(read, "$.director")).startsWith("director-");
        String found = api(200, director, get("/api/initiatives?limit=1&q=cacao"), null);
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].id")).containsExactly(id);
        String first = api(200, director, get("/api/initiatives?limit=1"), null);
        String next = api(200, director, get("/api/initiatives?limit=1&after=" + JsonPath.read(first, "$.next")), null);
        assertThat(JsonPath.<List<String>>read(next, "$.items[*].id"))
                .isNotEqualTo(JsonPath.<List<String>>read(first, "$.items[*].id"));
        api(400, director, get("/api/initiatives?status=NONE"), null);
    }

    @Test
    void invalidOrUnauthorisedRegistrationsAreRejected() throws Exception {
        Stage stage = fixture.registered();
        ObjectNode data = registration(stage.director(), "Nunca");
        data.put("approved", true).put("plannedM1", "2031-01-01").put("scope", "PLANETARY");
        String refused = api(
                422,
                stage.director(),
                post("/api/initiatives"),
                json.createObjectNode().set("data", data).toString());
        assertThat(JsonPath.<String>read(refused, "$.type")).isEqualTo("urn:hito:problem:form-invalid");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).contains("approved", "scope");
        data.remove("approved");
        data.put("scope", "REGIONAL");
        String order = api(
                422,
                stage.director(),
                post("/api/initiatives"),
                json.createObjectNode().set("data", data).toString());
        assertThat(JsonPath.<List<String>>read(order, "$.errors[*].field")).containsExactly("plannedM2");
        api(403, fixture.person("professional", "PROFESSIONAL"), post("/api/initiatives"), "{\"data\":{}}");
        api(400, stage.director(), post("/api/initiatives"), "{}");
    }

    @Test
    void aPastDateGivesTheSameErrorWhenRegisteringAndReplanning() throws Exception {
        Stage stage = fixture.registered();
        String today = TestClock.today().toString();
        String over = TestClock.today().minusDays(2).toString();
        for (String language : List.of("es", "en")) {
            String registering = api(
                    422,
                    stage.director(),
                    post("/api/initiatives").header("Accept-Language", language),
                    planned(stage.director(), over));
            String changing = api(
                    422,
                    stage.director(),
                    post("/api/initiatives/" + stage.initiative() + "/plan").header("Accept-Language", language),
                    "{\"phase\":\"MOBILISATION\",\"planned\":\"" + over + "\",\"grounds\":\"Ya pasó\"}");
            assertThat(JsonPath.<List<String>>read(registering, "$.errors[*].field"))
                    .containsExactly("plannedM1");
            assertThat(JsonPath.<List<String>>read(registering, "$.errors[*].message"))
                    .isEqualTo(JsonPath.read(changing, "$.errors[*].message"));
        }
        api(201, stage.director(), post("/api/initiatives"), planned(stage.director(), today));
    }

    /** Returns a registration whose first milestone is planned for this day. */
    private String planned(UUID director, String day) {
        ObjectNode data = registration(director, "Para ese día").put("plannedM1", day);
        return json.createObjectNode().set("data", data).toString();
    }

    @Test
    void theDirectorHoldsResumesReplansAndWithdrawsWithAReason() throws Exception {
        Stage stage = fixture.registered();
        String path = "/api/initiatives/" + stage.initiative();
        String refused = api(422, stage.director(), post(path + "/hold"), "{\"until\":\"2001-01-01\"}");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].code")).containsExactly("required", "min");
        api(403, fixture.chair(stage), post(path + "/hold"), GROUNDS);
        api(404, fixture.person("stranger", null), post(path + "/hold"), GROUNDS);
        assertThat(status(api(200, stage.director(), post(path + "/hold"), GROUNDS)))
                .isEqualTo("ON_HOLD");
        api(409, stage.director(), post(path + "/hold"), GROUNDS);
        assertThat(status(api(200, stage.director(), post(path + "/resume"), GROUNDS)))
                .isEqualTo("IN_CREATION");
        String planned = api(
                200,
                stage.director(),
                post(path + "/plan"),
                "{\"phase\":\"STRATEGY\",\"planned\":\"2032-05-01\",\"grounds\":\"Más estudios\",\"following\":true}");
        assertThat(JsonPath.<String>read(planned, "$.milestones[1].planned")).isEqualTo("2032-05-01");
        assertThat(status(api(200, stage.director(), post(path + "/withdraw"), GROUNDS)))
                .isEqualTo("CLOSED");
        api(409, stage.director(), post(path + "/resume"), GROUNDS);
    }

    @Test
    void unknownFieldsBesideFormDataOrAReasonAreRejected() throws Exception {
        Stage stage = fixture.registered();
        String registration = json.createObjectNode()
                .put("status", "OPERATING")
                .set("data", registration(stage.director(), "De contrabando"))
                .toString();
        unknown(stage.director(), post("/api/initiatives"), registration, "status");
        api(403, fixture.chair(stage), post("/api/initiatives"), registration);
        assertThat(jdbc.sql("SELECT count(*) FROM initiative WHERE name = 'De contrabando'")
                        .query(Integer.class)
                        .single())
                .isZero();

        String task = "/api/tasks/" + fixture.open(stage).get(0).id();
        String beside = "{\"data\":{\"hypothesis\":\"x\"},\"assignee\":\"y\",\"completed\":true}";
        unknown(stage.director(), put(task + "/draft"), beside, "assignee", "completed");
        unknown(stage.director(), post(task + "/complete"), beside, "assignee", "completed");
        api(404, fixture.chair(stage), put(task + "/draft"), beside);
        assertThat(api(200, stage.director(), get(task + "/form"), null)).doesNotContain("\"hypothesis\":\"x\"");

        String path = "/api/initiatives/" + stage.initiative();
        for (String act : List.of("/hold", "/resume", "/withdraw", "/plan")) {
            String refused = api(422, stage.director(), post(path + act), "{\"grounds\":\"Sí\",\"status\":\"CLOSED\"}");
            assertThat(JsonPath.<List<String>>read(refused, "$.errors[?(@.code=='unknown')].field"))
                    .as(act)
                    .containsExactly("status");
        }
        assertThat(status(api(200, stage.director(), get(path), null))).isEqualTo("IN_CREATION");
    }

    private void unknown(UUID person, MockHttpServletRequestBuilder request, String body, String... fields)
            throws Exception {
        String refused = api(422, person, request, body);
        assertThat(JsonPath.<String>read(refused, "$.type")).isEqualTo("urn:hito:problem:form-invalid");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly(fields);
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].code")).containsOnly("unknown");
    }

    @Test
    void theCouncilCanReadADocumentOnlyOnceItIsSubmitted() throws Exception {
        Stage stage = fixture.registered();
        UUID chair = fixture.chair(stage);
        String draft = fixture.upload(stage);
        api(200, stage.director(), get("/api/documents/" + draft), null);
        api(404, chair, get("/api/documents/" + draft), null);
        UUID adviser = fixture.adviser(stage);
        api(404, adviser, get("/api/documents/" + draft), null);

        fixture.completeAllSteps(stage);
        String submitted = jdbc.sql("SELECT id::text FROM document WHERE initiative = ? ORDER BY uploaded_at LIMIT 1")
                .param(stage.initiative())
                .query(String.class)
                .single();
        api(200, chair, get("/api/documents/" + submitted), null);
        api(200, adviser, get("/api/documents/" + submitted), null);
        api(404, chair, get("/api/documents/" + draft), null);
        api(200, fixture.person("auditor", "AUDITOR"), get("/api/documents/" + draft), null);
    }

    @Test
    void aClosedInitiativeTakesNoMoreEvidence() throws Exception {
        Stage stage = fixture.registered();
        MockMultipartFile file = new MockMultipartFile(
                "file", "acta.txt", "text/plain", "Acta de la reunión".getBytes(StandardCharsets.UTF_8));
        int before = documents(stage);
        assertThat(uploaded(stage, file).getStatus()).isEqualTo(201);
        api(200, stage.director(), post("/api/initiatives/" + stage.initiative() + "/withdraw"), GROUNDS);
        MockHttpServletResponse refused = uploaded(stage, file);
        assertThat(refused.getStatus()).isEqualTo(409);
        assertThat(JsonPath.<String>read(refused.getContentAsString(), "$.type"))
                .isEqualTo("urn:hito:problem:state-moved");
        assertThat(documents(stage)).isEqualTo(before + 1);
    }

    private MockHttpServletResponse uploaded(Stage stage, MockMultipartFile file) throws Exception {
        return mvc.perform(multipart("/api/documents")
                        .file(file)
                        .param("initiative", stage.initiative().toString())
                        .header(
                                "Authorization",
                                "Bearer " + tokens.create(stage.director()).token()))
                .andReturn()
                .getResponse();
    }

    private int documents(Stage stage) {
        return jdbc.sql("SELECT count(*) FROM document WHERE initiative = ?")
                .param(stage.initiative())
                .query(Integer.class)
                .single();
    }

    @Test
    void theDossierIsReadByItsTeamLiveAndByTheCouncilAsSubmitted() throws Exception {
        Stage stage = fixture.registered();
        String path = "/initiatives/" + stage.initiative();
        UUID chair = fixture.chair(stage);
        Cookie director = as.cookie(stage.director());
        assertThat(page(200, get(path + "/actors").cookie(director))).contains("Aún no hay participantes");
        fixture.work(stage);
        assertThat(page(200, get(path + "/dossier").cookie(director))).contains(">Hipótesis</h2>", "Texto verosímil");
        assertThat(page(200, get(path + "/dossier").cookie(as.cookie(chair)))).contains("Aún no hay expediente");
        api(404, chair, get("/api" + path + "/dossier?phase=MOBILISATION"), null);

        fixture.completeAllSteps(stage);
        String submitted =
                page(200, get(path + "/dossier?phase=MOBILISATION&round=1").cookie(as.cookie(chair)));
        assertThat(submitted).contains("Huella verificada", "data-chart=\"radar\"", "Viabilidad del entorno");
        assertThat(page(
                        200,
                        get(path + "/dossier/print?phase=MOBILISATION&round=1&lang=en")
                                .cookie(as.cookie(chair))))
                .contains("Fingerprint verified");
        String export = api(200, chair, get("/api" + path + "/dossier"), null);
        assertThat(JsonPath.<List<String>>read(export, "$.dossiers[0].sections[*].form"))
                .contains("register-initiative", "assess-environment", "submit-milestone");
        assertThat(JsonPath.<List<Boolean>>read(export, "$.submitted[*].intact"))
                .containsExactly(true);
        assertThat(page(200, get(path + "/actors").cookie(as.cookie(chair))))
                .contains("id=\"list-actors\"", "href=\"/actors/");
        String actors = api(200, chair, get("/api" + path + "/actors"), null);
        assertThat(JsonPath.<Boolean>read(actors, "$.kinds.complete")).isFalse();
        api(404, fixture.person("stranger", null), get("/api" + path + "/dossier"), null);
    }

    @Test
    void theDossierPageShowsTheClusterMapAndATable() throws Exception {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        fixture.completeAllSteps(stage);
        Cookie director = as.cookie(stage.director());
        String path = "/initiatives/" + stage.initiative() + "/dossier?phase=";
        assertThat(page(200, get(path + Phase.STRATEGY).cookie(director)))
                .contains("class=\"drawing\"", "Insumos", "dossier-table");
    }

    @Test
    void theRegistrationPageKeepsWhatWasTyped() throws Exception {
        Stage stage = fixture.registered();
        Cookie director = as.cookie(stage.director());
        assertThat(page(200, get("/initiatives/new").cookie(director))).contains("name=\"name\"");
        assertThat(page(
                        422,
                        post("/initiatives/new").cookie(director).with(csrf()).param("name", "Café de origen")))
                .contains("form-errors", "Café de origen");
        assertThat(page(200, get("/initiatives/new").cookie(director))).contains("Café de origen");
        page(403, get("/initiatives/new").cookie(as.cookie(fixture.chair(stage))));
    }

    private ObjectNode registration(UUID director, String name) {
        return fixture.as(
                director,
                () -> fixture.inTransaction(() -> {
                    var preparedForm = commands.form(RegisterInitiativeCommand.class, null);
                    return new SchemaClient("")
                            .answer(preparedForm.schema(), preparedForm.initial())
                            .put("name", name);
                }));
    }

    private static String status(String initiative) {
        return JsonPath.read(initiative, "$.status");
    }

    private String api(int status, UUID person, MockHttpServletRequestBuilder request, String body) throws Exception {
        request.header("Authorization", "Bearer " + tokens.create(person).token());
        if (body != null) {
            request.contentType("application/json").content(body);
        }
        return answered(status, request);
    }

    private String page(int status, MockHttpServletRequestBuilder request) throws Exception {
        return answered(status, request.accept("text/html"));
    }

    private String answered(int status, MockHttpServletRequestBuilder request) throws Exception {
        MockHttpServletResponse response = mvc.perform(request).andReturn().getResponse();
        String content = response.getContentAsString(StandardCharsets.UTF_8);
        assertThat(response.getStatus()).as(content).isEqualTo(status);
        return content;
    }
}
