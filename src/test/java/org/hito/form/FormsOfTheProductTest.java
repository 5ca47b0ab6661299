package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Checks that every shipped form uses only supported features and is named after its file. */
class FormsOfTheProductTest {
    static List<Path> forms() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("forms"))) {
            return files.filter(file -> file.toString().endsWith(".form"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("forms")
    void everyFormParsesAndIsNamedAfterItsId(Path file) {
        FormSchema schema = FormSchema.read(file.toString(), content(file));

        assertThat(file.getFileName()).hasToString(schema.id() + ".form");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void canBeAnsweredByAClientThatKnowsNothingButItsSchema(Path file) {
        FormSchema schema = withOptions(FormSchema.read(file.toString(), content(file)));
        ObjectNode none = JsonNodeFactory.instance.objectNode();

        ObjectNode answers = SchemaOnlyClient.answer(schema.json().path("components"));

        assertThat(FormDataValidator.check(schema, answers, none, FormDataValidator.Mode.COMPLETE)
                        .errors())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aPrefilledFieldHasTheTypeAndOptionsOfItsSourceField(Path file) {
        takenOver(FormSchema.read(file.toString(), content(file)).fields(), "").forEach((field, from) -> {
            int dot = from.indexOf('.');
            Path other = file.resolveSibling(from.substring(0, dot) + ".form");
            assertThat(FormSchema.read(other.toString(), content(other)).field(from.substring(dot + 1)))
                    .as(field.path() + " from " + from)
                    .hasValueSatisfying(it -> assertThat(field.type())
                            .isIn(it.type(), it.type() == FieldType.DATE ? FieldType.NUMBER : it.type())
                            .satisfies(type -> assertThat(field.options()).isEqualTo(it.options())));
        });
    }

    /** @param list the list that the rows come from, or empty */
    private static Map<FormField, String> takenOver(List<FormField> fields, String list) {
        Map<FormField, String> taken = new HashMap<>();
        for (FormField field : fields) {
            String from = field.properties().getOrDefault(FormField.FROM, "");
            String source = from.isEmpty() || from.contains(".") ? from : list + "." + from;
            if (!source.isEmpty()) {
                taken.put(field, source);
            }
            taken.putAll(takenOver(field.children(), source));
        }
        return taken;
    }

    /** Replaces each option list that comes with the initial data by a single placeholder option. */
    private static FormSchema withOptions(FormSchema schema) {
        Map<String, List<FormOption>> options = schema.json().findValues("valuesKey").stream()
                .map(JsonNode::stringValue)
                .distinct()
                .collect(Collectors.toMap(key -> key, key -> List.of(new FormOption("ONE", "Una"))));
        return schema.withOptions(options);
    }

    private static String content(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
