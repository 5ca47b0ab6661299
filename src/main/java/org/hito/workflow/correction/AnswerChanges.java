package org.hito.workflow.correction;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Computes the differences between two submissions of a form, as old and new values by field path. */
public final class AnswerChanges {

    private final ObjectNode found = JsonNodeFactory.instance.objectNode();

    private AnswerChanges() {}

    /** Returns an empty object if nothing differs. An added or removed row is reported field by field. */
    public static ObjectNode between(ObjectNode before, ObjectNode after) {
        AnswerChanges changes = new AnswerChanges();
        changes.compare("", before, after);
        return changes.found;
    }

    private void compare(String path, @Nullable JsonNode before, @Nullable JsonNode after) {
        if (before instanceof ObjectNode || after instanceof ObjectNode) {
            Set<String> names = new LinkedHashSet<>(names(before));
            names.addAll(names(after));
            names.forEach(name -> compare(
                    path.isEmpty() ? name : path + "." + name,
                    before == null ? null : before.get(name),
                    after == null ? null : after.get(name)));
        } else if (hasRows(before) || hasRows(after)) {
            for (int i = 0; i < Math.max(size(before), size(after)); i++) {
                compare(
                        path + "[" + i + "]",
                        before == null ? null : before.get(i),
                        after == null ? null : after.get(i));
            }
        } else if (!orNullNode(before).equals(orNullNode(after))) {
            found.putObject(path).set("before", orNullNode(before)).set("after", orNullNode(after));
        }
    }

    private static Set<String> names(@Nullable JsonNode node) {
        return node == null ? Set.of() : new LinkedHashSet<>(node.propertyNames());
    }

    private static boolean hasRows(@Nullable JsonNode node) {
        return node != null && node.isArray() && node.path(0).isObject();
    }

    private static int size(@Nullable JsonNode node) {
        return node == null ? 0 : node.size();
    }

    private static JsonNode orNullNode(@Nullable JsonNode node) {
        return node == null ? JsonNodeFactory.instance.nullNode() : node;
    }
}
