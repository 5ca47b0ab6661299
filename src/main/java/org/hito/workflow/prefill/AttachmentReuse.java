package org.hito.workflow.prefill;

import java.util.List;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fills an empty file field with the files from another field of the same form, named by {@code properties.given}, so that
 * users attach a file only once.
 */
public final class AttachmentReuse {

    private static final String GIVEN = "given";

    private AttachmentReuse() {}

    /** @param sent the raw submitted data, of any shape; it is not modified */
    public static ObjectNode apply(FormSchema schema, ObjectNode sent) {
        ObjectNode all = sent.deepCopy();
        level(schema.fields())
                .filter(it -> it.type() == FieldType.FILES && it.properties().containsKey(GIVEN))
                .filter(it -> isEmpty(sent.path(it.key())))
                .forEach(it -> {
                    List<String> path =
                            List.of(it.properties().getOrDefault(GIVEN, "").split("\\."));
                    List<JsonNode> files = EarlierAnswers.all(sent, path)
                            .filter(JsonNode::isString)
                            .distinct()
                            .toList();
                    if (!files.isEmpty()) {
                        all.putArray(it.key()).addAll(files);
                    }
                });
        return all;
    }

    /** Returns the fields whose answers are at the same JSON level. */
    private static Stream<FormField> level(List<FormField> fields) {
        return fields.stream().flatMap(it -> it.hasKey() ? Stream.of(it) : level(it.children()));
    }

    private static boolean isEmpty(JsonNode answer) {
        return answer.isMissingNode() || answer.isNull() || answer.isArray() && answer.isEmpty();
    }
}
