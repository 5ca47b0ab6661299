package org.hito.form;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the answers of one form, group or list row during validation. Conditions that hide fields also see invalid
 * answers of the right type, so that one mistake does not hide the fields that depend on it.
 */
final class ValidatedAnswers {
    private final ObjectNode valid = JsonNodeFactory.instance.objectNode();
    private final ObjectNode seen = JsonNodeFactory.instance.objectNode();

    /** What form-js has in the visible fields while they are unanswered, where that is not null. */
    private final ObjectNode empty = JsonNodeFactory.instance.objectNode();

    private final Set<String> undecided = new HashSet<>();

    /** Shows the fields that depend on this one, whatever its answer. */
    void leaveUndecided(FormField field) {
        undecided.add(field.key());
    }

    ObjectNode valid() {
        return valid;
    }

    void put(FormField field, JsonNode value) {
        valid.set(field.key(), value);
        seen.set(field.key(), value);
    }

    void see(FormField field, JsonNode value) {
        seen.set(field.key(), value);
    }

    /** Must be called for every field that is not inside a hidden group, in order. */
    boolean hide(FormField field) {
        boolean hidden = field.hide()
                .filter(it -> Collections.disjoint(it.reads(), undecided))
                .map(it -> it.hides(seen, empty))
                .orElse(false);
        if (!hidden && field.type().isText()) {
            empty.put(field.key(), "");
        } else if (!hidden && (field.type().isMultipleChoice() || field.type() == FieldType.LIST)) {
            empty.putArray(field.key());
        } else if (!hidden && field.type() == FieldType.CHECKBOX) {
            empty.put(field.key(), false);
        }
        return hidden;
    }
}
