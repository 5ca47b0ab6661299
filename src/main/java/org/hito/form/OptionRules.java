package org.hito.form;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Validates the options in the definition of a choice field. */
final class OptionRules {
    private static final int LONGEST_VALUE = 100;

    private OptionRules() {}

    static void check(JsonNode component, Consumer<SchemaErrorMessage> refuse) {
        boolean later = component.path("valuesKey").isString();
        JsonNode values = component.path("values");
        if (later && !values.isMissingNode()) {
            refuse.accept(SchemaErrorMessage.of("two-sources"));
        }
        if (later && component.has("defaultValue")) {
            refuse.accept(SchemaErrorMessage.of("dynamic-default"));
        }
        if (!later && (!values.isArray() || values.isEmpty())) {
            refuse.accept(SchemaErrorMessage.of("options"));
        }
        Set<String> seen = new HashSet<>();
        for (JsonNode option : values) {
            option(option, seen, refuse);
        }
    }

    private static void option(JsonNode option, Set<String> seen, Consumer<SchemaErrorMessage> refuse) {
        String value = option.path("value").asString("");
        if (!option.path("value").isString() || value.isBlank() || value.length() > LONGEST_VALUE) {
            refuse.accept(SchemaErrorMessage.of("option-value", LONGEST_VALUE));
        } else if (!seen.add(value)) {
            refuse.accept(SchemaErrorMessage.of("duplicate", value));
        }
        if (option.path("label").asString("").isBlank()) {
            refuse.accept(SchemaErrorMessage.of("option-label", value));
        }
        for (String attribute : option.propertyNames()) {
            if (!attribute.equals("value") && !attribute.equals("label")) {
                refuse.accept(SchemaErrorMessage.of("attribute", attribute));
            }
        }
    }
}
