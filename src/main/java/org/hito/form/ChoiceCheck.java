package org.hito.form;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.form.ValueCheck.Result;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Validates the answers of checkboxes, choice fields and file fields. */
final class ChoiceCheck {
    private static final int LONGEST_ID = 100;

    private ChoiceCheck() {}

    static Result checkbox(FieldUnderCheck checkedField, JsonNode sent) {
        if (!sent.isBoolean()) {
            return checkedField.type();
        }
        if (checkedField.complete() && checkedField.field().required() && !sent.booleanValue()) {
            return checkedField.rejected("required", null, null, sent);
        }
        return checkedField.accepted(sent);
    }

    static Result singleChoice(FieldUnderCheck checkedField, JsonNode sent) {
        if (!sent.isString()) {
            return checkedField.type();
        }
        if (FieldUnderCheck.blank(sent)) {
            return checkedField.missing(JsonNodeFactory.instance.nullNode());
        }
        return checkedField.field().option(sent.stringValue()).isPresent()
                ? checkedField.accepted(sent)
                : checkedField.rejected(
                        "option", null, null, null, notOffered(checkedField.field(), sent.stringValue()));
    }

    private static Map<String, Object> notOffered(FormField field, String value) {
        return List.of(field.properties().getOrDefault(FormField.RULED_OUT, "").split(" "))
                        .contains(value)
                ? FieldError.byRule(field.path(), "ruled-out").args()
                : Map.of();
    }

    static Result multipleChoice(FieldUnderCheck checkedField, JsonNode sent) {
        if (!sent.isArray()) {
            return checkedField.type();
        }
        Set<String> chosen = new LinkedHashSet<>();
        for (JsonNode item : sent) {
            if (!item.isString()) {
                return checkedField.type();
            }
            if (checkedField.field().option(item.stringValue()).isEmpty()) {
                return checkedField.rejected("option", null, null, null);
            }
            chosen.add(item.stringValue());
        }
        return checkedField.strings(chosen);
    }

    static Result documents(FieldUnderCheck checkedField, JsonNode sent) {
        if (!sent.isArray()) {
            return checkedField.type();
        }
        if (sent.size() > checkedField.field().fileRule().max()) {
            return checkedField.rejected("max", checkedField.field().fileRule().max(), sent.size(), null);
        }
        Set<String> ids = new LinkedHashSet<>();
        for (JsonNode item : sent) {
            if (!item.isString()
                    || FieldUnderCheck.blank(item)
                    || item.stringValue().length() > LONGEST_ID) {
                return checkedField.type();
            }
            ids.add(item.stringValue());
        }
        return checkedField.strings(ids);
    }
}
