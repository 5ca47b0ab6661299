package org.hito.workflow.paste;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.RowNames;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The fields of a list with the rows that it had before a paste. It compares their cells with pasted ones. */
record ListRows(FormField list, ArrayNode before) {

    List<FormField> fields() {
        return FormField.flatten(list.children());
    }

    /** The field by which pasted rows are matched. In a fixed list, a name that users type identifies no row. */
    Optional<FormField> name() {
        return RowNames.field(list).filter(it -> list.hasOwnRows() || it.readonly());
    }

    boolean isName(FormField field) {
        return name().filter(field::equals).isPresent();
    }

    /** Empty if the row has no name. */
    String nameOf(JsonNode row) {
        return name().map(it -> RowNames.normalised(it, row.path(it.key()))).orElse("");
    }

    boolean hasName(String text) {
        String wanted = name().map(it -> RowNames.normalised(it, before.stringNode(text)))
                .orElse("");
        return !wanted.isEmpty() && before.valueStream().anyMatch(it -> isCalled(it, wanted));
    }

    /** @param name normalised */
    boolean isCalled(JsonNode row, String name) {
        return nameOf(row).equals(name)
                || name().stream()
                        .anyMatch(field -> row.path(PastedRows.OTHER_NAMES)
                                .valueStream()
                                .anyMatch(it -> RowNames.normalised(field, it).equals(name)));
    }

    /** Whether two rows with one name must be the same row. */
    boolean identifiesByName() {
        return list.listsParticipants()
                || list.hasUniqueNames()
                || name().filter(it -> it.readonly()
                                || (list.properties().containsKey(FormField.FROM) && !it.holdsOrganisation()))
                        .isPresent();
    }

    /** Whether rows with only these columns lack something required, so that they are meant for the rows of their names. */
    boolean onlyCompletes(Set<FormField> columns) {
        return name().filter(it -> !it.holdsOrganisation() && !it.isReference()).isPresent()
                && fields().stream().anyMatch(it -> it.required() && it.hide().isEmpty() && !columns.contains(it));
    }

    boolean hasPosition() {
        return fields().stream().anyMatch(FormField::isPosition);
    }

    boolean isWritable(FormField field) {
        return !field.readonly()
                && !field.isPosition()
                && !field.type().isContainer()
                && field.type() != FieldType.FILES;
    }

    boolean isBlank(JsonNode row) {
        return fields().stream().allMatch(it -> it.isPosition() || isEmpty(it, row.path(it.key())));
    }

    /** An unticked checkbox and a preselected default are empty, because nobody need have chosen them. */
    static boolean isEmpty(FormField field, JsonNode value) {
        if (value.isObject()) {
            return FormField.flatten(field.children()).stream().allMatch(it -> isEmpty(it, value.path(it.key())));
        }
        return isAbsent(value)
                || (value.isBoolean() && !value.booleanValue())
                || (!field.readonly()
                        && field.preselected()
                                .filter(it -> same(field, it, value))
                                .isPresent());
    }

    static boolean isAbsent(JsonNode value) {
        return value.isContainer() ? value.isEmpty() : value.asString("").isBlank();
    }

    /** The fields whose pasted value contradicts the row. An amount and its currency are only taken together. */
    List<FormField> conflicts(JsonNode row, JsonNode pasted) {
        Set<FormField> differing = fields().stream()
                .filter(it -> !isEmpty(it, row.path(it.key())) && !same(it, row.path(it.key()), pasted.path(it.key())))
                .filter(it -> !isAbsent(pasted.path(it.key())))
                .collect(Collectors.toCollection(HashSet::new));
        for (FormField amount : fields()) {
            PastedNumbers.currencyField(list, amount)
                    .filter(it -> pasted.has(it.key()) && !same(it, row.path(it.key()), pasted.path(it.key())))
                    .filter(it -> differing.contains(it) || differing.contains(amount))
                    .ifPresent(it -> differing.addAll(List.of(it, amount)));
        }
        return fields().stream()
                .filter(it -> differing.contains(it) && pasted.has(it.key()))
                .toList();
    }

    long countAgreements(JsonNode row, JsonNode pasted) {
        return fields().stream()
                .filter(it -> pasted.has(it.key()) && same(it, row.path(it.key()), pasted.path(it.key())))
                .count();
    }

    static boolean same(FormField field, JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue()) == 0;
        }
        if (one.isArray() && other.isArray()) {
            return Set.copyOf(one.values()).equals(Set.copyOf(other.values()));
        }
        return field.type().isText() && one.isString() && other.isString()
                ? RowNames.normalised(field, one).equals(RowNames.normalised(field, other))
                : one.equals(other);
    }
}
