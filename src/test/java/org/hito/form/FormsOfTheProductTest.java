package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        takenOver(FormSchema.read(file.toString(), content(file)).fields(), List.of())
                .forEach((field, sources) -> assertThat(sources.stream().flatMap(it -> source(file, it).stream()))
                        .as(field.path() + " from " + sources)
                        .isNotEmpty()
                        .allMatch(it -> takes(field, it)));
    }

    private static boolean takes(FormField field, FormField source) {
        return (field.type() == source.type() && source.options().containsAll(field.options()))
                || (field.type() == FieldType.NUMBER && source.type() == FieldType.DATE)
                || (field.type().isText() && source.type().isText());
    }

    /** The participants have the keys of the list of actors, and the pledges those of the resources. */
    private static Optional<FormField> source(Path file, String from) {
        String path = from.replaceFirst("^participants\\.(organisations|firms)", "identify-actors.actors")
                .replaceFirst("^pledges", "secure-resources");
        int dot = path.indexOf('.');
        Path other = file.resolveSibling(path.substring(0, dot) + ".form");
        return FormSchema.read(other.toString(), content(other)).field(path.substring(dot + 1));
    }

    /** @param lists those that the rows come from */
    private static Map<FormField, List<String>> takenOver(List<FormField> fields, List<String> lists) {
        Map<FormField, List<String>> taken = new HashMap<>();
        for (FormField field : fields) {
            List<String> sources = Stream.of(FormField.FROM, FormField.OFFERS)
                    .flatMap(it -> Stream.ofNullable(field.properties().get(it)))
                    .flatMap(it -> Stream.of(it.split(", ")))
                    // No form describes the attendance at events. CarriedRowsTest covers what is taken from it.
                    .filter(from -> !from.startsWith("events."))
                    .flatMap(from -> from.contains(".")
                            ? Stream.of(from)
                            : lists.stream().map(it -> it + "." + from))
                    .toList();
            if (!sources.isEmpty()) {
                taken.put(field, sources);
            }
            taken.putAll(takenOver(field.children(), field.hasKey() ? sources : lists));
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
