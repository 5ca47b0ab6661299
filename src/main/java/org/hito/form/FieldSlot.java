package org.hito.form;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The place of one field's answer: in the form, in a group or in a row. It reads and writes the answers that it was found in.
 *
 * @param name the path that errors use, such as {@code links[2].from}
 */
public record FieldSlot(FormField field, ObjectNode holder, String name) {

    /** The slots of all fields and lists, in the form's order. The answers may have any shape. */
    public static Stream<FieldSlot> in(List<FormField> fields, JsonNode answers) {
        return level(fields, answers, "");
    }

    private static Stream<FieldSlot> level(List<FormField> fields, JsonNode answers, String at) {
        if (!(answers instanceof ObjectNode holder)) {
            return Stream.empty();
        }
        return FormField.flatten(fields).stream()
                .map(it -> new FieldSlot(it, holder, at + it.key()))
                .flatMap(it -> Stream.concat(Stream.of(it), it.inside()));
    }

    private Stream<FieldSlot> inside() {
        return field.type() == FieldType.LIST
                ? IntStream.range(0, value().size())
                        .boxed()
                        .flatMap(it -> level(field.children(), value().path(it), name + "[" + it + "]."))
                : level(field.children(), value(), name + ".");
    }

    public JsonNode value() {
        return holder.path(field.key());
    }

    /** The answer if it is a text, and otherwise empty. */
    public String text() {
        return value().stringValue("");
    }
}
