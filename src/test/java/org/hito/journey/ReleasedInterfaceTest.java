package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that API clients and configuration written for an earlier Hito version keep working; see
 * {@code src/test/resources/released/README.md}.
 */
@ParameterizedClass
@ValueSource(strings = {"a10608f", "18e81ffd", "279c79ee", "e7529605", "116fa0a0"})
class ReleasedInterfaceTest {

    private static final Path DOCUMENT = Path.of("src/docs/openapi.json");

    private final JsonMapper json = new JsonMapper();
    private final Path release;

    ReleasedInterfaceTest(String commit) {
        release = Path.of("src/test/resources/released", commit);
    }

    @Test
    void restApiHasNoBreakingChangesSinceTheRelease() {
        JsonNode released = read(release.resolve("openapi.json"));
        JsonNode corrected = json.readerForUpdating(released).readValue(read(release.resolve("corrected.json")));
        // A field was always required if the release itself rejected a request without it.
        for (JsonNode request :
                ReleasedRequests.recordedOn(release.getFileName().toString())) {
            if (request.has("omits")) {
                assertThat(request.path("status").asInt()).isIn(400, 422);
                String[] field = request.path("omits").asString().split("\\.", 2);
                corrected
                        .withArray("/components/schemas/" + field[0] + "/required")
                        .add(field[1]);
            }
        }

        assertThat(OpenApiBreakingChanges.between(corrected, read(DOCUMENT))).isEmpty();
    }

    @Test
    void releasedSchemaNamesStillExist() {
        Set<String> gone = new TreeSet<>(
                read(release.resolve("openapi.json")).at("/components/schemas").propertyNames());
        gone.removeAll(read(DOCUMENT).at("/components/schemas").propertyNames());

        // The second release had already dropped this name.
        assertThat(gone).isSubsetOf("PageOfListed");
    }

    @Test
    void everyBreakingChangeIsReported() {
        JsonNode released = read(release.resolve("openapi.json"));
        JsonNode changed = released.deepCopy();
        ObjectNode paths = (ObjectNode) changed.path("paths");
        paths.remove("/api/search");
        ((ObjectNode) paths.at("/~1api~1me/get/responses")).remove("200");
        ((ArrayNode) paths.at("/~1api~1tasks/get/parameters"))
                .addObject()
                .put("in", "query")
                .put("name", "team")
                .put("required", true);
        ObjectNode schemas = (ObjectNode) changed.at("/components/schemas");
        ((ObjectNode) schemas.at("/TaskView/properties")).remove("definition");
        ((ObjectNode) schemas.at("/TaskView/properties")).putObject("news").put("type", "string");
        ((ObjectNode) schemas.at("/InitiativeJson/properties/status"))
                .withArray("enum")
                .add("ASLEEP");
        ((ObjectNode) schemas.at("/RoundView/properties/id")).put("type", "integer");
        ((ObjectNode) schemas.path("SentGrounds")).withArray("required").add("grounds");

        assertThat(OpenApiBreakingChanges.between(released, changed))
                .anyMatch("GET /api/search is gone"::equals)
                .anyMatch("GET /api/me answers 200 is gone"::equals)
                .anyMatch("GET /api/tasks query team is newly required"::equals)
                .anyMatch(it -> it.endsWith(".definition is gone"))
                .anyMatch(it -> it.contains(".status has other options") && it.contains("ASLEEP"))
                .anyMatch(it -> it.endsWith(".id has another type: \"integer\" for \"string\""))
                .anyMatch(it -> it.endsWith(".grounds is newly required"))
                .hasSize(7);
        assertThat(OpenApiBreakingChanges.between(released, released)).isEmpty();
    }

    @Test
    void formsKeepTheirReleasedFieldsAndOptions() {
        Map<String, Map<String, Set<String>>> now = files("forms", ".form")
                .map(this::read)
                .collect(Collectors.toMap(it -> it.path("id").asString(), it -> fields(it, "")));
        Set<String> missing = new TreeSet<>();
        promised("forms")
                .properties()
                .forEach(form -> form.getValue().properties().forEach(field -> {
                    Set<String> there =
                            now.getOrDefault(form.getKey(), Map.of()).getOrDefault(field.getKey(), Set.of());
                    field.getValue()
                            .valueStream()
                            .map(JsonNode::asString)
                            .filter(it -> !there.contains(it))
                            .forEach(it -> missing.add(form.getKey() + " " + field.getKey() + " " + it));
                }));

        assertThat(missing).as("form, field, and its type or option").isEmpty();
    }

    /** Returns the type and options of each field. Fields in a group or list are prefixed with its path. */
    private static Map<String, Set<String>> fields(JsonNode level, String at) {
        Map<String, Set<String>> fields = new TreeMap<>();
        for (JsonNode component : level.path("components")) {
            String path = component.path("path").asString("");
            String name = component.path("key").asString(path);
            Set<String> told = new TreeSet<>(Set.of(component.path("type").asString()));
            component.path("values").forEach(it -> told.add(it.path("value").asString()));
            fields.put(at + name, told);
            component.path("properties").path("formerly").asStringOpt().ifPresent(it -> fields.put(at + it, told));
            fields.putAll(fields(component, path.isEmpty() ? at : at + path + "."));
        }
        return fields;
    }

    @Test
    void settingsAreStillRead() {
        String code = files("src/main/java", ".java").map(this::text).collect(Collectors.joining())
                + text(Path.of("src/main/resources/application.yaml"));

        assertThat(promised("settings").valueStream().map(JsonNode::asString))
                .hasSizeGreaterThan(5)
                .allSatisfy(setting -> assertThat(isNamed(code, setting) || isBound(code, setting))
                        .as(setting)
                        .isTrue());
    }

    /** Whether it appears as a placeholder, or as a string that is passed to the environment. */
    private static boolean isNamed(String code, String setting) {
        return Stream.of("${%s}", "${%s:", "\"%s\"")
                .map(it -> it.formatted(setting))
                .anyMatch(code::contains);
    }

    /** Whether a settings record binds the setting: {@code hito.mail.public-url} is {@code publicUrl} of {@code hito.mail}. */
    private static boolean isBound(String code, String setting) {
        int leaf = setting.lastIndexOf('.');
        int bound = code.indexOf("@ConfigurationProperties(\"" + setting.substring(0, leaf) + "\")");
        String name = setting.substring(leaf + 1).replace("-", "");
        return bound >= 0
                && code.substring(bound, code.indexOf('{', bound)).toLowerCase().contains(" " + name);
    }

    private JsonNode promised(String what) {
        return read(release.resolve("forms-and-settings.json")).path(what);
    }

    private JsonNode read(Path file) {
        return json.readTree(file.toFile());
    }

    private String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> files(String folder, String ending) {
        try {
            return Files.walk(Path.of(folder)).filter(it -> it.toString().endsWith(ending));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
