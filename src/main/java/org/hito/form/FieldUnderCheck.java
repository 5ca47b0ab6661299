package org.hito.form;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.hito.form.ValueCheck.Rejection;
import org.hito.form.ValueCheck.Result;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A field being validated, with factory methods for the possible results. */
record FieldUnderCheck(FormField field, boolean complete) {
    /** Handles a missing answer. A draft remembers that a field with a default was cleared. A missing checkbox means false. */
    Result missing(@Nullable JsonNode sent) {
        if (complete && field.required()) {
            return rejected("required", null, null, null);
        }
        if (field.type() == FieldType.CHECKBOX && complete) {
            return accepted(BooleanNode.FALSE);
        }
        JsonNode seen = field.type() == FieldType.CHECKBOX ? BooleanNode.FALSE : null;
        boolean emptied = sent != null && field.preselected().isPresent() && !complete;
        return new Result(emptied ? sent : null, seen, null);
    }

    Result accepted(JsonNode value) {
        return new Result(value, value, null);
    }

    Result strings(Set<String> values) {
        if (values.isEmpty() && complete && field.required()) {
            return rejected("required", null, null, null);
        }
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        values.forEach(array::add);
        return accepted(array);
    }

    Result type() {
        return rejected("type", null, null, null);
    }

    Result rejected(String code, @Nullable Object limit, @Nullable Object actual, @Nullable JsonNode seen) {
        return rejected(code, limit, actual, seen, Map.of());
    }

    Result rejected(
            String code,
            @Nullable Object limit,
            @Nullable Object actual,
            @Nullable JsonNode seen,
            Map<String, Object> more) {
        Map<String, Object> args = new HashMap<>(more);
        args.putIfAbsent("kind", ValidationCollector.kind(field));
        if (limit != null) {
            args.put("limit", limit);
        }
        if (actual != null) {
            args.put("actual", actual);
        }
        return new Result(null, seen, new Rejection(code, args));
    }

    static boolean blank(JsonNode node) {
        return node.isString() && InvisibleCharacters.isBlank(node.stringValue());
    }
}
