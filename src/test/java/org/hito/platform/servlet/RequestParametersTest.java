package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.platform.layout.AsOfPaths;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that unknown request parameters are rejected, and that no value causes a server error. */
@HitoTest
class RequestParametersTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Test
    void theRejectionNamesTheUnknownParametersAndTheKnownOnes() throws Exception {
        UUID director = as.view("director").id();

        assertThat(detail(send(director, get(URI.create("/api/actors?nit=1&lang=en&a%C3%B1o&nit=2")))))
                .startsWith("This operation does not have these parameters: nit, año. ")
                .contains("It takes these: after, at, ", "lang, limit, ");
    }

    @Test
    void aRejectedWriteSavesNothing() throws Exception {
        UUID director = as.view("director").id();
        String name = "Tejidos" + UUID.randomUUID().toString().substring(0, 8);
        MockHttpServletRequestBuilder create = post("/api/actors?dryRun=true")
                .contentType("application/json")
                .content("{\"data\":{\"name\":\"" + name + "\",\"kind\":\"FIRM\"}}");

        assertThat(detail(send(director, create))).contains("dryRun");
        assertThat(body(send(director, get("/api/actors?q=" + name))).get("items"))
                .isEmpty();
    }

    @Test
    void anUploadRejectsAnUnknownPart() {
        CreationFixture.Stage stage = creation.registered();
        var upload = multipart("/api/documents")
                .file(new MockMultipartFile("file", "acta.txt", "text/plain", new byte[] {'a'}))
                .file(new MockMultipartFile("annex", "anexo.txt", "text/plain", new byte[] {'b'}))
                .param("initiative", stage.initiative().toString())
                .param("titel", "Acta");

        assertThat(Answer.of(mvc, 400, upload.with(as.person(stage.director()))))
                .contains("titel, annex");
    }

    @Test
    void aPageIgnoresUnknownParameters() {
        Answer.of(mvc, 200, get("/actors?utm_source=mail").with(as.visitor("director")));
    }

    @Test
    void everyOperationRejectsAnUnknownParameter() throws Exception {
        List<UUID> people = Stream.of("director", "admin", "auditor")
                .map(it -> as.view(it).id())
                .toList();
        List<String> accepted = new ArrayList<>();
        int checked = 0;
        for (var path : document().path("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                MockHttpServletResponse response = null;
                for (UUID person : people) {
                    if (response == null || response.getStatus() == 403) {
                        response = mvc.perform(
                                        withUnknownParameter(operation.getKey(), path.getKey(), operation.getValue())
                                                .with(as.person(person)))
                                .andReturn()
                                .getResponse();
                    }
                }
                if (response.getStatus() != 400
                        || !response.getContentAsString().contains("misspelt")) {
                    accepted.add(operation.getKey() + " " + path.getKey() + " " + response.getStatus());
                }
                checked++;
            }
        }
        assertThat(accepted).isEmpty();
        assertThat(checked).isGreaterThan(600);
    }

    @Test
    void aWriteIsDescribedWithItsWarningsAndTheirConfirmation() {
        JsonNode schemas = document().at("/components/schemas");

        assertThat(schemas.at("/TaskCompletion/properties").propertyNames()).contains("completed", "warnings");
        assertThat(queryParameters(document()
                        .path("paths")
                        .path("/api/tasks/{id}/complete")
                        .path("post")))
                .contains("confirm");
        assertThat(schemas.at("/ActorJson/properties").propertyNames()).contains("warnings");
    }

    @Test
    void noDocumentedParameterIsUnknown() throws Exception {
        JsonNode paths = document().path("paths");
        List<String> checked = new ArrayList<>();
        mappings.getHandlerMethods().forEach((info, handler) -> {
            if (handler.hasMethodAnnotation(Hidden.class)) {
                return;
            }
            for (String path : info.getPatternValues()) {
                for (RequestMethod method : info.getMethodsCondition().getMethods()) {
                    List<String> documented =
                            queryParameters(paths.path(path).path(method.name().toLowerCase(Locale.ROOT)));
                    assertThat(documented)
                            .as("%s %s", method, path)
                            .isSubsetOf(UnknownParameters.known(method.name(), path, handler.createWithResolvedBean()));
                    checked.addAll(documented);
                }
            }
        });
        assertThat(checked).hasSizeGreaterThan(400);
    }

    @Test
    void everyParameterRejectsNulAndImpossibleDatesByName() throws Exception {
        UUID auditor = as.view("auditor").id();
        int checked = 0;
        for (var path : document().path("paths").properties()) {
            String address =
                    path.getKey().replaceAll("\\{\\w+}", UUID.randomUUID().toString());
            for (String name : queryParameters(path.getValue().path("get"))) {
                if (!List.of(AsOfPaths.AT, "limit", "after").contains(name)) {
                    for (String value : List.of("a%00", "%2B999999999-01-01")) {
                        String uri = address + "?" + name + "=" + value;
                        assertThat(detail(send(auditor, get(URI.create(uri)))))
                                .as(uri)
                                .contains("«" + name + "»");
                        checked++;
                    }
                }
            }
        }
        assertThat(checked).isGreaterThan(200);
    }

    @Test
    void theFirstAndLastAcceptedDatesCauseNoServerError() throws Exception {
        CreationFixture.Stage stage = creation.registered();
        List<String> failed = new ArrayList<>();
        int checked = 0;
        for (var path : document().path("paths").properties()) {
            String address = path.getKey().replace("/initiatives/{id}", "/initiatives/" + stage.initiative());
            for (String name : queryParameters(path.getValue().path("get"))) {
                if (!address.contains("{") && name.matches("from|to|since|until|date|year")) {
                    for (String day : List.of("0001-01-01", "9999-12-31")) {
                        String uri = address + "?" + name + "=" + (name.equals("year") ? day.substring(0, 4) : day);
                        UUID reader = address.startsWith("/api/audit")
                                ? as.view("auditor").id()
                                : stage.director();
                        if (send(reader, get(uri)).getStatus() >= 500) {
                            failed.add(uri);
                        }
                        checked++;
                    }
                }
            }
        }
        assertThat(checked).isGreaterThan(20);
        assertThat(failed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/decisions/export?q=%00",
                "/decisions?q=%00",
                "/audit/search.csv?from=%2B999999999-01-01",
                "/audit/search.csv?to=-999999999-01-01",
                "/api/initiatives/x/status?year=999999999",
                "/api/tables/tasks.json?after=nonsense",
                "/api/tables/tasks.json?after=YWJj",
                "/api/actors?after=AB8A"
            })
    void anImpossibleValueIsABadRequest(String uri) throws Exception {
        var user = uri.startsWith("/api/") ? as.person("auditor") : as.visitor("auditor");
        Answer.of(mvc, 400, get(URI.create(uri)).with(user));
    }

    @Test
    void aValueOfTheWrongTypeIsNamed() throws Exception {
        UUID auditor = as.view("auditor").id();
        assertThat(detail(send(auditor, get("/api/actors?limit=x")))).contains("«limit»", "entero");
        assertThat(detail(send(auditor, get("/api/actors/x/statement?from=31-3"))))
                .contains("«from»", "2027-03-31");

        UUID admin = as.view("admin").id();
        assertThat(detail(send(
                        admin,
                        post("/api/people").contentType("application/json").content("{\"roles\":[\"DIRECTOR\",{}]}"))))
                .contains("«roles[1]»");
        assertThat(detail(send(
                        admin,
                        post("/api/bodies")
                                .contentType("application/json")
                                .content("{\"settings\":{\"workingDaysOpen\":\"many\"}}"))))
                .contains("«settings.workingDaysOpen»", "entero");
    }

    private static MockHttpServletRequestBuilder withUnknownParameter(String method, String path, JsonNode operation) {
        String address = path;
        for (JsonNode parameter : operation.path("parameters")) {
            JsonNode schema = parameter.path("schema");
            String value = schema.path("type").asString("").equals("integer")
                    ? "1"
                    : schema.at("/enum/0").asString(UUID.randomUUID().toString());
            address = address.replace("{" + parameter.path("name").asString("") + "}", value);
        }
        MockHttpServletRequestBuilder request =
                request(HttpMethod.valueOf(method.toUpperCase(Locale.ROOT)), URI.create(address + "?misspelt=1"));
        operation.at("/requestBody/content").propertyNames().stream()
                .findFirst()
                .ifPresent(request::contentType);
        return request;
    }

    private static List<String> queryParameters(JsonNode operation) {
        return operation
                .path("parameters")
                .valueStream()
                .filter(it -> it.path("in").asString().equals("query"))
                .map(it -> it.path("name").asString())
                .toList();
    }

    private JsonNode document() {
        return JSON.readTree(Answer.of(mvc, 200, get("/v3/api-docs")));
    }

    private MockHttpServletResponse send(UUID person, MockHttpServletRequestBuilder request) throws Exception {
        return mvc.perform(request.with(as.person(person))).andReturn().getResponse();
    }

    private static String detail(MockHttpServletResponse response) {
        assertThat(response.getStatus()).as("%s", body(response)).isEqualTo(400);
        return body(response).path("detail").asString();
    }

    private static JsonNode body(MockHttpServletResponse response) {
        return JSON.readTree(response.getContentAsByteArray());
    }
}
