package org.hito.form;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Determines which form fields are hidden by their conditions. One instance handles one nesting level (the form, a
 * group or a list row), field by field in form order.
 */
final class FieldVisibility {
    private final ValidatedAnswers validatedAnswers = new ValidatedAnswers();
    private final ObjectNode data;
    private final ObjectNode initial;

    FieldVisibility(@Nullable JsonNode data, @Nullable JsonNode initial) {
        this.data = orEmpty(data);
        this.initial = orEmpty(initial);
    }

    /** Whether this field is hidden. Must be called for every field of the level, in order. */
    boolean hides(FormField field, boolean inHidden) {
        boolean hidden = inHidden || validatedAnswers.hide(field);
        if (hidden || !field.hasKey()) {
            return hidden;
        }
        JsonNode value =
                field.readonly() && initial.has(field.key()) ? initial.get(field.key()) : data.get(field.key());
        if (field.type().isContainer() || field.readonly()) {
            if (value != null) {
                validatedAnswers.see(field, value);
            }
            return false;
        }
        if (value != null && field.isUnknownChoice(value)) {
            // A pasted choice awaits its user's answer, and must not take the rest of its row away.
            validatedAnswers.leaveUndecided(field);
        }
        JsonNode seen =
                ValueCheck.of(field, value, FormDataValidator.Mode.DRAFT).seen();
        if (seen != null) {
            validatedAnswers.see(field, seen);
        }
        return false;
    }

    /** Removes the values of currently hidden fields from the data, also in rows and groups. */
    static void dropHidden(List<FormField> fields, ObjectNode data, ObjectNode initial) {
        new FieldVisibility(data, initial).drop(fields, false);
    }

    private void drop(List<FormField> fields, boolean inHidden) {
        for (FormField field : fields) {
            boolean hidden = hides(field, inHidden);
            if (!field.hasKey()) {
                drop(field.children(), hidden);
            } else if (hidden) {
                data.remove(field.key());
            } else if (data.get(field.key()) instanceof ObjectNode group) {
                dropHidden(field.children(), group, orEmpty(initial.get(field.key())));
            } else if (field.type() == FieldType.LIST && data.get(field.key()) instanceof ArrayNode rows) {
                dropInRows(field, rows);
            }
        }
    }

    private void dropInRows(FormField list, ArrayNode rows) {
        JsonNode before = initial.path(list.key());
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i) instanceof ObjectNode row) {
                dropHidden(list.children(), row, orEmpty(before.get(i)));
            }
        }
    }

    static ObjectNode orEmpty(@Nullable JsonNode node) {
        return node instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode();
    }
}
