package org.hito.form;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Finds the values of a list's row that the page drops, because the row's own answers hide their fields. */
public final class HiddenFields {

    private HiddenFields() {}

    /** The hidden fields for which the row has a key. The row is not modified. */
    public static List<FormField> in(FormField list, ObjectNode row) {
        ObjectNode shown = row.deepCopy();
        FieldVisibility.dropHidden(list.children(), shown, row.objectNode());
        return FormField.flatten(list.children()).stream()
                .filter(it -> row.has(it.key()) && !shown.has(it.key()))
                .toList();
    }
}
