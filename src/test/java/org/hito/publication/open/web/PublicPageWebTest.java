package org.hito.publication.open.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeWoundUp;
import org.hito.platform.text.CanonicalJson;
import org.hito.publication.network.CommunitySchemaValidator;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a page is public only after another person has approved it, and no longer than it should be. */
@HitoTest
class PublicPageWebTest {

    private static final String TEXT = "Una red de talleres que vende junta, y no una firma más.";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    ApplicationEventPublisher events;

    @Autowired
    JsonMapper json;

    @Autowired
    CommunitySchemaValidator schemaValidator;

    @Test
    void aPageIsPublicFromItsApprovalUntilItIsWithdrawn() throws Exception {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        UUID chair = fixture.chair(stage);
        String open = "/public/initiatives/" + stage.initiative();
        String versions = "/initiatives/" + stage.initiative() + "/publications";

        String made = api(201, prepared(stage, TEXT), director);
        assertThat(JsonPath.<List<String>>read(made, "$.may")).containsExactly("submit");
        assertThat(page(200, get(versions + "/1"), director)).contains(TEXT, "Enviar a aprobación");
        api(403, post("/api" + versions + "/1/submit"), chair);
        anybody(404, open);

        api(200, post("/api" + versions + "/1/submit"), director);
        api(409, prepared(stage, "Otro texto"), director);
        anybody(404, open);
        assertThat(page(200, get("/tasks/" + waiting(stage, chair)), chair)).contains(versions + "/1");
        api(404, decided(waiting(stage, chair), "\"decision\":\"PUBLISH\""), director);
        api(200, decided(waiting(stage, chair), "\"decision\":\"PUBLISH\""), chair);

        MockHttpServletResponse read = anybody(200, open);
        assertThat(read.getContentAsString())
                .contains(TEXT, "taller@ejemplo.org")
                .doesNotContain("/sign-in", "_csrf");
        assertThat(read.getHeaderNames()).doesNotContain("Set-Cookie");
        assertThat(read.getHeader("Cache-Control")).contains("public");
        String tag = read.getHeader("ETag");
        assertThat(mvc.perform(get(open).header("If-None-Match", tag))
                        .andReturn()
                        .getResponse())
                .satisfies(it -> assertThat(it.getStatus()).isEqualTo(304))
                .satisfies(it -> assertThat(it.getContentAsString()).isEmpty());

        assertThat(anybody(200, "/public?from=" + stage.initiative()).getContentAsString())
                .contains(open);

        api(200, post("/api" + versions + "/1/withdraw"), chair);
        anybody(404, open);
        assertThat(anybody(200, "/public?from=" + stage.initiative()).getContentAsString())
                .doesNotContain(open);
        assertThat(fixture.auditEvents(stage))
                .containsSubsequence("publication.submitted", "publication.published", "publication.withdrawn");
    }

    @Test
    void theWayToJoinCanBeAWebAddress() {
        Stage stage = fixture.registered();
        String versions = "/initiatives/" + stage.initiative() + "/publications";
        String data = """
                "about":"Telas","next":"Una feria","join":"Inscríbase","contact":"taller@ejemplo.org","joinUrl":"%s"
                """;

        api(422, sent("/api" + versions, data.formatted("javascript:window.close()")), stage.director());
        api(201, sent("/api" + versions, data.formatted("https://ejemplo.org/f")), stage.director());

        assertThat(page(200, get(versions + "/1"), stage.director())).contains("href=\"https://ejemplo.org/f\"");
        assertThat(api(201, prepared(stage, TEXT), stage.director())).doesNotContain("joinUrl");
    }

    @Test
    void previousVersionStaysPublicWhenANewVersionIsReturned() throws Exception {
        Stage stage = fixture.registered();
        UUID chair = fixture.chair(stage);
        String open = "/public/initiatives/" + stage.initiative();
        published(stage, TEXT);

        submitted(stage, "Un texto que nadie entiende", 2);
        String remark = "\"decision\":\"RETURN\",\"grounds\":\"Explique qué es la cadena\"";
        api(200, decided(waiting(stage, chair), remark), chair);

        assertThat(anybody(200, open).getContentAsString()).contains(TEXT);
        assertThat(page(200, get("/initiatives/" + stage.initiative() + "/publications"), stage.director()))
                .contains("Explique qué es la cadena", "Preparar otra versión");
        submitted(stage, "Una cadena son las firmas que se venden unas a otras", 3);
        api(200, decided(waiting(stage, chair), "\"decision\":\"PUBLISH\""), chair);
        assertThat(anybody(200, open).getContentAsString())
                .contains("se venden unas a otras")
                .doesNotContain(TEXT);
    }

    @Test
    void publicJsonMatchesItsSchemaAndThePageDigest() throws Exception {
        Stage stage = fixture.registered();
        published(stage, TEXT);

        String data = anybody(200, "/public/community.json").getContentAsString();

        List<Map<String, Object>> found =
                JsonPath.read(data, "$.initiatives[?(@.id == '%s')]".formatted(stage.initiative()));
        assertThat(found).hasSize(1);
        assertThat(DigestUtils.sha256Hex(
                        CanonicalJson.of(json.valueToTree(found.get(0).get("page")))))
                .isEqualTo(found.get(0).get("digest"));
        assertThat(schemaValidator.violations(json.readTree(data))).isEmpty();
        assertThat(anybody(200, "/public?from=" + stage.initiative()).getContentAsString())
                .contains("/public/initiatives/" + stage.initiative());
    }

    @Test
    void closingTheInitiativeRemovesItsPageAndOutsidersCannotListVersions() throws Exception {
        Stage stage = fixture.registered();
        published(stage, TEXT);
        String versions = "/api/initiatives/" + stage.initiative() + "/publications";
        api(404, get(versions), fixture.registered().director());

        community.inTransaction(() -> {
            events.publishEvent(new InitiativeClosed(stage.initiative()));
            return stage;
        });

        anybody(404, "/public/initiatives/" + stage.initiative());
        anybody(404, "/public/initiatives/nothing");
        anybody(404, "/public/initiatives/" + UUID.randomUUID());
    }

    @Test
    void woundUpInitiativeKeepsItsLastPagePublic() throws Exception {
        Stage stage = fixture.registered();
        published(stage, TEXT);
        assertThat(JsonPath.<List<String>>read(
                        anybody(200, "/public/community.json").getContentAsString(), "$.initiatives[*].id"))
                .contains(stage.initiative().toString());

        community.inTransaction(() -> {
            events.publishEvent(new InitiativeWoundUp(stage.initiative()));
            events.publishEvent(new InitiativeClosed(stage.initiative()));
            return stage;
        });

        assertThat(anybody(200, "/public/initiatives/" + stage.initiative()).getContentAsString())
                .contains(TEXT, "Esta iniciativa terminó su trabajo el")
                .doesNotContain("taller@ejemplo.org");
        String data = anybody(200, "/public/community.json").getContentAsString();
        assertThat(JsonPath.<List<String>>read(data, "$.ended[*].id"))
                .contains(stage.initiative().toString());
        assertThat(JsonPath.<List<String>>read(data, "$.initiatives[*].id"))
                .doesNotContain(stage.initiative().toString());
        assertThat(schemaValidator.violations(json.readTree(data))).isEmpty();
    }

    private void published(Stage stage, String text) {
        submitted(stage, text, 1);
        UUID chair = fixture.chair(stage);
        api(200, decided(waiting(stage, chair), "\"decision\":\"PUBLISH\""), chair);
    }

    private void submitted(Stage stage, String text, int number) {
        api(201, prepared(stage, text), stage.director());
        String version = "/api/initiatives/%s/publications/%d".formatted(stage.initiative(), number);
        api(200, post(version + "/submit"), stage.director());
    }

    private String waiting(Stage stage, UUID person) {
        String tasks = api(200, get("/api/tasks?initiative=" + stage.initiative()), person);
        return JsonPath.<List<String>>read(tasks, "$.items[?(@.definition == 'approve-publication')].id")
                .get(0);
    }

    private static MockHttpServletRequestBuilder prepared(Stage stage, String text) {
        return sent("/api/initiatives/" + stage.initiative() + "/publications", """
                "about":"%s","next":"Una feria","join":"Escríbanos","contact":"taller@ejemplo.org","figures":[]
                """.formatted(text));
    }

    private static MockHttpServletRequestBuilder decided(String task, String data) {
        return sent("/api/tasks/" + task + "/complete", data);
    }

    private static MockHttpServletRequestBuilder sent(String path, String data) {
        return post(path).contentType("application/json").content("{\"data\":{" + data + "}}");
    }

    private MockHttpServletResponse anybody(int status, String path) throws Exception {
        MockHttpServletResponse response =
                mvc.perform(get(path).accept("text/html", "*/*")).andReturn().getResponse();
        response.setCharacterEncoding("UTF-8");
        assertThat(response.getStatus()).as(path).isEqualTo(status);
        return response;
    }

    private String api(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.person(person)));
    }

    private String page(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.visitor(person)).accept("text/html"));
    }
}
