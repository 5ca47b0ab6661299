package org.hito.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that unknown request parameters are reported or rejected, and that no value causes a server error. */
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
    void aReleasedRouteReportsUnknownParametersAndAnswersAsWithoutThem() throws Exception {
        CreationFixture.Stage stage = creation.registered();
        String initiative = "/api/initiatives/" + stage.initiative();
        for (String path : List.of("/api/actors", initiative, initiative + "/status")) {
            MockHttpServletResponse plain = send(stage.director(), get(path + "?lang=en"));
            MockHttpServletResponse warned =
                    send(stage.director(), get(URI.create(path + "?nit=1&lang=en&a%C3%B1o%2C&nit=2")));

            assertThat(plain.getHeader(LenientRoutes.HEADER)).isNull();
            assertThat(warned.getStatus()).isEqualTo(200);
            assertThat(warned.getHeader(LenientRoutes.HEADER)).isEqualTo("nit, a%C3%B1o%2C");
            ObjectNode body = (ObjectNode) body(warned);
            JsonNode warnings = body.remove("warnings");
            assertThat(warnings.findValuesAsString("code")).containsExactly("IGNORED_PARAMETER", "IGNORED_PARAMETER");
            assertThat(warnings.at("/0/text").asString()).contains("no parameter \"nit\"");
            assertThat(body).isEqualTo(body(plain));
        }
    }

    @Test
    void writesImportsAndDownloadsReportUnknownParameters() throws Exception {
        UUID director = as.view("director").id();
        MockHttpServletResponse created = send(
                director,
                post("/api/actors?dryRun=true")
                        .contentType("application/json")
                        .content("{\"data\":{\"name\":\"Tejidos\",\"kind\":\"FIRM\"}}"));
        assertThat(created.getStatus()).isEqualTo(201);
        assertThat(body(created).at("/warnings/0/text").asString()).contains("dryRun");

        byte[] file = "Nombre,Tipo\nHilos,Empresa\n".getBytes(StandardCharsets.UTF_8);
        MockHttpServletResponse read = mvc.perform(multipart("/api/actor-imports?hoja=2&decimal=POINT")
                        .file(new MockMultipartFile("file", "actors.csv", "text/csv", file))
                        .with(as.person(director)))
                .andReturn()
                .getResponse();
        assertThat(read.getHeader(LenientRoutes.HEADER)).isEqualTo("hoja");
        assertThat(body(read).path("warnings"))
                .filteredOn(it -> it.path("code").asString().equals("IGNORED_PARAMETER"))
                .singleElement()
                .matches(it -> it.path("rows").isArray(), "has the shape of an import warning");

        assertThat(send(director, get("/api/actors.csv?excel=true&limit=5")).getHeader(LenientRoutes.HEADER))
                .isEqualTo("limit");
    }

    @Test
    void aResponseThatWasReleasedAsAMapOfBooleansIsDescribedWithoutWarnings() {
        JsonNode schemas = document().at("/components/schemas");

        assertThat(schemas.at("/TaskCompletion/properties").propertyNames()).containsExactly("completed");
        assertThat(schemas.at("/ActorJson/properties").propertyNames()).contains("warnings");
    }

    @Test
    void aNewerRouteRejectsUnknownParameters() throws Exception {
        CreationFixture.Stage stage = creation.registered();
        String team = "/api/initiatives/" + stage.initiative() + "/team";

        assertThat(send(stage.director(), get(team + "?lang=en")).getStatus()).isEqualTo(200);
        assertThat(detail(send(stage.director(), get(team + "?rol=x")))).contains("rol");
    }

    @Test
    void exactlyTheRoutesOfTheLastLenientReleaseAreLenient() throws Exception {
        List<String> released = new ArrayList<>();
        JSON.readTree(Path.of("src/test/resources/released/279c79ee/openapi.json"))
                .path("paths")
                .forEachEntry((path, item) ->
                        item.propertyNames().forEach(it -> released.add(it.toUpperCase(Locale.ROOT) + " " + path)));

        assertThat(Files.readAllLines(Path.of("src/main/resources/META-INF/hito-lenient-routes.txt")))
                .containsExactlyInAnyOrderElementsOf(released);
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
