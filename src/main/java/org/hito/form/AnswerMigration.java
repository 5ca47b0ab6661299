package org.hito.form;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.TypedNumberParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts stored answers from an earlier version of a form to the current keys and units. A field whose unit changes gets a new
 * key, and declares its old key ({@code properties.formerly}) and the conversion factor to the new unit
 * ({@code formerlyIn}). So users need not retype answers. A request must use the current key.
 */
final class AnswerMigration {
    static final String KEY = "formerly";
    static final String UNIT = "formerlyIn";

    private AnswerMigration() {}

    /** Moves the answers to their current keys. An answer that is already there stays. */
    static void rename(List<FormField> fields, ObjectNode answers) {
        for (FormField field : fields) {
            String before = field.properties().get(KEY);
            if (before != null && answers.has(before)) {
                answers.putIfAbsent(field.key(), inTodaysUnit(field, answers.remove(before)));
            }
            levels(field, answers).forEach(level -> rename(field.children(), level));
        }
    }

    private static JsonNode inTodaysUnit(FormField field, JsonNode answer) {
        BigDecimal number = answer.isNumber() ? answer.decimalValueOpt().orElse(null) : null;
        return number == null
                ? answer
                : JsonNodeFactory.instance.numberNode(TypedNumberParser.plain(
                        number.multiply(new BigDecimal(field.properties().getOrDefault(UNIT, "1")))));
    }

    /** Removes the answers for which this version has no field, also in rows and groups. */
    static void dropUnknown(List<FormField> fields, ObjectNode answers) {
        Set<String> known = keys(fields).collect(Collectors.toSet());
        answers.retain(known);
        nested(fields, answers);
    }

    private static void nested(List<FormField> fields, ObjectNode answers) {
        for (FormField field : fields) {
            if (field.hasKey()) {
                levels(field, answers).forEach(level -> dropUnknown(field.children(), level));
            } else {
                nested(field.children(), answers);
            }
        }
    }

    private static Stream<String> keys(List<FormField> fields) {
        return fields.stream().flatMap(it -> it.hasKey() ? Stream.of(it.key()) : keys(it.children()));
    }

    /** Returns the objects that contain the answers of a group or of a list's rows. */
    private static Stream<ObjectNode> levels(FormField container, ObjectNode answers) {
        if (!container.type().isContainer()) {
            return Stream.empty();
        }
        JsonNode inside = container.hasKey() ? answers.path(container.key()) : answers;
        return (inside.isArray() ? inside.valueStream() : Stream.of(inside))
                .filter(ObjectNode.class::isInstance)
                .map(ObjectNode.class::cast);
    }
}
