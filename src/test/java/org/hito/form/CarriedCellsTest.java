package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** In the shipped forms, a field that takes an earlier answer can hold every such answer. */
class CarriedCellsTest {

    /** The fields in which the values of records are first written. */
    private static final Map<String, String> RECORDS = Map.of(
            "participants.organisations.",
            "identify-actors.actors.",
            "events.held.name",
            "convene-encounter.name",
            "events.held.place",
            "convene-encounter.place",
            "events.attendees.name",
            "identify-actors.actors.name",
            "pledges.cash.contributor",
            "record-commitments.commitments.actor",
            "pledges.cash.purpose",
            "record-commitments.commitments.description",
            "pledges.cash.currency",
            "record-commitments.commitments.currency");

    record Carry(String name, FormField field, FormField source, Optional<HideCondition> except) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Carry> carries() throws IOException {
        Map<String, FormField> fields = new HashMap<>();
        for (FormContentTest.Form form : FormContentTest.forms()) {
            FormSchema.read("forms/" + form + ".form", form.json().toString())
                    .allFields()
                    .forEach(it -> fields.put(form.name() + "." + it.path(), it));
        }
        List<Carry> carries = new ArrayList<>();
        fields.forEach((path, field) -> {
            Optional<CarriedList> list = CarriedList.of(field);
            for (FormField cell : list.map(CarriedList::fields).orElse(List.of(field))) {
                sources(cell, list)
                        .map(CarriedCellsTest::writtenIn)
                        .filter(fields::containsKey)
                        .forEach(it -> carries.add(new Carry(
                                path + " " + cell.key() + " from " + it,
                                cell,
                                fields.get(it),
                                list.flatMap(CarriedList::except))));
            }
        });
        assertThat(carries).hasSizeGreaterThan(40);
        return carries;
    }

    private static Stream<String> sources(FormField cell, Optional<CarriedList> list) {
        List<String> names =
                List.of(cell.properties().getOrDefault(FormField.FROM, "").split(CarriedList.SEPARATOR));
        return list.map(it ->
                        it.sources().stream().flatMap(from -> names.stream().map(key -> from + "." + key)))
                .orElseGet(names::stream);
    }

    private static String writtenIn(String path) {
        return RECORDS.entrySet().stream()
                .filter(it -> path.startsWith(it.getKey()))
                .map(it -> it.getValue() + path.substring(it.getKey().length()))
                .findFirst()
                .orElse(path);
    }

    @ParameterizedTest
    @MethodSource("carries")
    void holdsTheLongestTextAndEveryChoiceOfItsSource(Carry carry) {
        List<String> choices = carry.source().options().stream()
                .map(FormOption::value)
                .filter(it -> !isLeftOut(carry, it))
                .toList();

        assertThat(longest(carry.field())).isGreaterThanOrEqualTo(longest(carry.source()));
        assertThat(choices.stream()
                        .filter(it -> carry.field().options().stream()
                                .noneMatch(own -> own.value().equals(it))))
                .isEmpty();
    }

    private static boolean isLeftOut(Carry carry, String choice) {
        ObjectNode row =
                JsonNodeFactory.instance.objectNode().put(carry.source().key(), choice);
        return carry.except()
                .filter(it -> it.hides(row, row.objectNode()) && !it.hides(row.objectNode(), row.objectNode()))
                .isPresent();
    }

    private static int longest(FormField field) {
        return Objects.requireNonNullElse(field.validation().maxLength(), Integer.MAX_VALUE);
    }
}
