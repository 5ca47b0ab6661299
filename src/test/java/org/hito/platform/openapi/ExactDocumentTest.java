package org.hito.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Rules that keep the OpenAPI document exact enough for generated clients. */
@HitoTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExactDocumentTest {

    private final Map<String, JsonNode> operations = new TreeMap<>();
    private JsonNode schemas;

    @BeforeAll
    void read(@Autowired MockMvc mvc) throws Exception {
        JsonNode document = JsonMapper.shared()
                .readTree(mvc.perform(get("/v3/api-docs"))
                        .andReturn()
                        .getResponse()
                        .getContentAsByteArray());
        schemas = document.at("/components/schemas");
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) ->
                        operations.put(method.toUpperCase(Locale.ROOT) + " " + path, operation)));
        assertThat(operations).hasSizeGreaterThan(300);
    }

    @Test
    void everyRouteIsDescribed(@Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
        List<String> routes = mappings.getHandlerMethods().keySet().stream()
                .flatMap(mapping -> mapping.getPatternValues().stream()
                        .filter(path -> path.startsWith("/api/"))
                        .flatMap(path -> mapping.getMethodsCondition().getMethods().stream()
                                .map(method -> method + " " + path.replaceAll(":[^/]+}", "}"))))
                .toList();

        assertThat(routes)
                .isNotEmpty()
                .filteredOn(it -> !operations.containsKey(it))
                .as("Add @Operation")
                .isEmpty();
    }

    @Test
    void recordsThatShareASchemaNameHaveTheSameFields() {
        assertThat(SchemaClasses.named("TaskView")).hasSize(1);
        assertThat(schemas.propertyNames().stream()
                        .map(SchemaClasses::named)
                        .filter(it -> it.stream()
                                        .map(ExactDocumentTest::fields)
                                        .distinct()
                                        .count()
                                > 1))
                .as("Give the newer record a @Schema(name)")
                .isEmpty();
    }

    private static List<String> fields(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .map(it -> it.getAnnotatedType() + " " + it.getName())
                .toList();
    }

    @Test
    void everyBodyWithAFixedFormDescribesItsFields() {
        assertThat(operations.keySet())
                .filteredOn(
                        it -> operations.get(it).path("requestBody").toString().contains("/SentForm\""))
                .as("the form of these depends on the record")
                .containsExactlyInAnyOrder(
                        "PATCH /api/initiatives/{id}/steps/{step}/draft",
                        "POST /api/firm/questions/{id}/answer",
                        "POST /api/initiatives/{id}/dossier/{form}/correction",
                        "POST /api/tasks/{id}/complete",
                        "PUT /api/forms/{formId}/draft",
                        "PUT /api/rounds/{id}/ballot",
                        "PUT /api/tasks/{id}/draft");
        assertThat(operations.get("PATCH /api/actors/{id}").toString()).contains("/RegisterActorFormBody");
        JsonNode fields = schemas.at("/RegisterActorFormData/properties");
        assertThat(fields.at("/name/type").asString()).isEqualTo("string");
        assertThat(fields.at("/kind/description").asString()).contains("Required", "`FIRM`");
        assertThat(fields.at("/chainLinks/items/type").asString()).isEqualTo("string");
    }

    @Test
    void noSchemaIsEmpty() {
        assertThat(schemas.propertyNames())
                .isNotEmpty()
                .filteredOn(it -> schemas.path(it).isEmpty())
                .isEmpty();
    }

    @Test
    void parametersAreNeitherObjectsNorFiles() {
        List<String> wrong = new ArrayList<>();
        operations.forEach((name, operation) -> operation.path("parameters").forEach(parameter -> {
            if (parameter.path("schema").toString().matches(".*\"(\\$ref|object|binary)\".*")) {
                wrong.add(name + " " + parameter.path("name"));
            }
        }));

        assertThat(wrong)
                .as("Add @ParameterObject, or consume multipart/form-data")
                .isEmpty();
        assertThat(operations.get("GET /api/projects").path("parameters").findValuesAsString("name"))
                .contains("initiative", "stage", "status", "kind");
    }

    @Test
    void everyBodyHasARealContentTypeAndASchema() {
        List<String> wrong = new ArrayList<>();
        operations.forEach((name, operation) -> {
            JsonNode ok = operation.at("/responses/200");
            if (ok.isObject() && ok.path("content").isEmpty()) {
                wrong.add(name + " has no content");
            }
            operation
                    .findValues("content")
                    .forEach(content -> content.forEachEntry((type, body) -> {
                        boolean fileAsJson =
                                type.endsWith("json") && body.path("schema").has("format");
                        if (type.contains("*") || body.path("schema").isEmpty() || fileAsJson) {
                            wrong.add(name + " " + type);
                        }
                    }));
        });

        assertThat(wrong).isEmpty();
    }
}
