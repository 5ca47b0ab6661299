package org.hito.form;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the properties without which a table would break what a released form's rows refer to. Running initiatives and chambers'
 * copies keep those forms, so they are recognised by their ids.
 */
final class ReleasedForms {

    private static final String COMPONENT_NAMES = "components.name";

    private ReleasedForms() {}

    static void addRowProperties(JsonNode form) {
        String id = form.path("id").asString("");
        if (id.equals("map-cluster") && setOnText(form, COMPONENT_NAMES, FormField.UNIQUE, "true")) {
            setOnText(form, "links.from", FormField.ONE_OF, COMPONENT_NAMES);
            setOnText(form, "links.to", FormField.ONE_OF, COMPONENT_NAMES);
        } else if (id.equals("plan-year")) {
            setOnText(form, "actions.waitsFor", FormField.ROW_NUMBERS, "true");
        }
    }

    /** Returns whether the form has such a text field. */
    private static boolean setOnText(JsonNode form, String path, String property, String value) {
        Optional<JsonNode> field = SchemaEdits.component(form.path("components"), "", path)
                .filter(it -> SchemaEdits.type(it) == FieldType.TEXTFIELD);
        field.ifPresent(it -> ((ObjectNode) it).withObjectProperty("properties").put(property, value));
        return field.isPresent();
    }
}
