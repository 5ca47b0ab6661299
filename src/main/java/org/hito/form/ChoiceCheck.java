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

    static Result checkbox(FieldUnderCheck asked, JsonNode sent) {
        if (!sent.isBoolean()) {
            return asked.type();
        }
        if (asked.complete() && asked.field().required() && !sent.booleanValue()) {
            return asked.rejected("required", null, null, sent);
        }
        return asked.accepted(sent);
    }

    static Result singleChoice(FieldUnderCheck asked, JsonNode sent) {
        if (!sent.isString()) {
            return asked.type();
        }
        if (FieldUnderCheck.blank(sent)) {
            return asked.missing(JsonNodeFactory.instance.nullNode());
        }
        return asked.field().option(sent.stringValue()).isPresent()
                ? asked.accepted(sent)
                : asked.rejected("option", null, null, null, notOffered(asked.field(), sent.stringValue()));
    }

    private static Map<String, Object> notOffered(FormField field, String value) {
        return List.of(field.properties().getOrDefault(FormField.RULED_OUT, "").split(" "))
                        .contains(value)
                ? FieldError.byRule(field.path(), "ruled-out").args()
                : Map.of();
    }

    static Result multipleChoice(FieldUnderCheck asked, JsonNode sent) {
        if (!sent.isArray()) {
            return asked.type();
        }
        Set<String> chosen = new LinkedHashSet<>();
        for (JsonNode item : sent) {
            if (!item.isString()) {
                return asked.type();
            }
            if (asked.field().option(item.stringValue()).isEmpty()) {
                return asked.rejected("option", null, null, null);
            }
            chosen.add(item.stringValue());
        }
        return asked.strings(chosen);
    }

    static Result documents(FieldUnderCheck asked, JsonNode sent) {
        if (!sent.isArray()) {
            return asked.type();
        }
        if (sent.size() > asked.field().fileRule().max()) {
            return asked.rejected("max", asked.field().fileRule().max(), sent.size(), null);
        }
        Set<String> ids = new LinkedHashSet<>();
        for (JsonNode item : sent) {
            if (!item.isString()
                    || FieldUnderCheck.blank(item)
                    || item.stringValue().length() > LONGEST_ID) {
                return asked.type();
            }
            ids.add(item.stringValue());
        }
        return asked.strings(ids);
    }
}
