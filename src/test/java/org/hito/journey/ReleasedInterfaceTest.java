package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the changelog names every change that breaks an API client or the configuration of the last release. */
class ReleasedInterfaceTest {

    static final Path RELEASE = Path.of("src/test/resources/released/b1ef84df");

    private final JsonMapper json = new JsonMapper();

    @Test
    void theChangelogNamesEveryBreakOfTheOpenApiDocument() {
        assertNamedInChangelog(OpenApiBreakingChanges.between(
                read(RELEASE.resolve("openapi.json")), read(Path.of("src/docs/openapi.json"))));
    }

    @Test
    void theChangelogNamesEveryFormFieldAndOptionThatIsGone() {
        Map<String, Map<String, Set<String>>> now = files("forms", ".form")
                .map(this::read)
                .collect(Collectors.toMap(it -> it.path("id").asString(), it -> fields(it, "")));
        List<InterfaceBreak> breaks = new ArrayList<>();
        assertThat(promised("forms")).hasSizeGreaterThan(100);
        promised("forms").forEachEntry((form, fields) -> {
            if (!now.containsKey(form)) {
                breaks.add(new InterfaceBreak(List.of(form), "is gone"));
                return;
            }
            fields.forEachEntry((field, typeAndOptions) -> typeAndOptions
                    .valueStream()
                    .map(JsonNode::asString)
                    .filter(it -> !now.get(form).getOrDefault(field, Set.of()).contains(it))
                    .forEach(it -> breaks.add(new InterfaceBreak(List.of(form, field), "no longer has " + it))));
        });

        assertNamedInChangelog(breaks);
    }

    private void assertNamedInChangelog(Collection<InterfaceBreak> breaks) {
        String changelog = text(Path.of("src/docs/changelog.md"));

        assertThat(breaks)
                .as("breaks that no item under \"Action needed\" in the changelog names")
                .filteredOn(it -> !it.isNamedIn(changelog))
                .isEmpty();
    }

    /** Returns the type and options of each field. Fields in a group or list are prefixed with its path. */
    private static Map<String, Set<String>> fields(JsonNode level, String at) {
        Map<String, Set<String>> fields = new TreeMap<>();
        for (JsonNode component : level.path("components")) {
            String path = component.path("path").asString("");
            String name = component.path("key").asString(path);
            Set<String> typeAndOptions =
                    new TreeSet<>(Set.of(component.path("type").asString()));
            component
                    .path("values")
                    .forEach(it -> typeAndOptions.add(it.path("value").asString()));
            fields.put(at + name, typeAndOptions);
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
        return read(RELEASE.resolve("forms-and-settings.json")).path(what);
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
