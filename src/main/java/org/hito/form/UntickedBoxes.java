package org.hito.form;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A page sends an unticked box as false and a program leaves it out. A comparison must not show that as a change. */
public final class UntickedBoxes {

    private UntickedBoxes() {}

    /** Returns a copy of the answers without unticked boxes. */
    public static ObjectNode without(ObjectNode answers) {
        ObjectNode ticked = answers.deepCopy();
        remove(ticked);
        return ticked;
    }

    private static void remove(JsonNode answers) {
        if (answers instanceof ObjectNode fields) {
            fields.removeIf(it -> it.isBoolean() && !it.asBoolean());
        }
        answers.forEach(UntickedBoxes::remove);
    }
}
