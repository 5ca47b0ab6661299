package org.hito.register;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.Ids;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Maps the fields of a form to the columns of a record's database table, in both directions. */
final class RowForm {

    private final Map<String, String> columnsByKey = new LinkedHashMap<>();

    void map(String key, String column) {
        columnsByKey.values().remove(column);
        columnsByKey.put(key, column);
    }

    Optional<String> keyOf(String column) {
        return columnsByKey.keySet().stream()
                .filter(key -> column.equals(columnsByKey.get(key)))
                .findFirst();
    }

    /** The stored values, by the keys of the form. */
    ObjectNode answers(StoredRow row) {
        ObjectNode answers = JsonNodeFactory.instance.objectNode();
        columnsByKey.forEach((key, column) -> {
            JsonNode value = row.columns().path(column);
            if (value.isNumber()) {
                answers.put(
                        key,
                        new BigDecimal(value.decimalValue().stripTrailingZeros().toPlainString()));
            } else if (value.isArray() || !value.asString("").isEmpty()) {
                answers.set(key, value);
            }
        });
        return answers;
    }

    /** The values of the fields that the form has, by column. A field that was left empty is null. */
    ObjectNode columns(FormSchema schema, ObjectNode answers) {
        ObjectNode columns = JsonNodeFactory.instance.objectNode();
        columnsByKey.forEach((key, column) -> {
            JsonNode value = answers.get(key);
            if (schema.field(key).isEmpty()) {
                return;
            }
            if (value != null && value.isString()) {
                columns.put(
                        column,
                        value.asString().isBlank() ? null : value.asString().strip());
            } else {
                columns.set(column, value);
            }
        });
        return columns;
    }

    /**
     * The form with only the fields that have a column. A stored choice that is no longer offered, such as a firm that has left,
     * stays available if it has a name. Otherwise its field is left out, and keeps its value.
     */
    FormSchema restrict(FormSchema form, ObjectNode stored, Function<UUID, Optional<String>> names) {
        FormSchema schema = form;
        for (FormField field : FormField.flatten(form.fields())) {
            String value = stored.path(field.key()).isString()
                    ? stored.path(field.key()).asString()
                    : "";
            boolean choice = field.type() == FieldType.SELECT || field.type() == FieldType.RADIO;
            if (!columnsByKey.containsKey(field.key())) {
                schema = schema.without(field.path());
            } else if (choice
                    && !value.isEmpty()
                    && field.options().stream().noneMatch(it -> it.value().equals(value))) {
                Optional<String> name = Ids.find(value).flatMap(names);
                schema = name.isEmpty()
                        ? schema.without(field.path())
                        : schema.withChoice(
                                field.path(),
                                Stream.concat(field.options().stream(), Stream.of(new FormOption(value, name.get())))
                                        .toList());
            }
        }
        return schema;
    }
}
