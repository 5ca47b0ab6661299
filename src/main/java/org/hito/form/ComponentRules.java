package org.hito.form;

import java.util.Set;
import java.util.function.Consumer;
import org.hito.form.modeler.ModelerDefaults;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Validates the definition of a single form component. */
final class ComponentRules {
    private static final int LONGEST_TEXT = 20_000;

    private final FieldType type;
    private final ObjectNode component;
    private final Consumer<SchemaErrorMessage> problems;
    private boolean sound = true;

    ComponentRules(FieldType type, ObjectNode component, Consumer<SchemaErrorMessage> problems) {
        this.type = type;
        this.component = component;
        this.problems = problems;
    }

    /** @param earlier the keys of the preceding fields on the same level */
    void check(Set<String> earlier) {
        attributes();
        texts();
        condition(earlier);
        kind();
        lengths();
        if (type.isChoice()) {
            OptionRules.check(component, this::refuse);
        }
        ExampleRules.compile(component, this::refuse);
        if (sound) {
            ExampleRules.check(component, this::refuse);
        }
    }

    private void attributes() {
        for (String attribute : component.propertyNames()) {
            if (!ComponentAttributes.allows(type, attribute)) {
                refuse(SchemaErrorMessage.of("type-attribute", attribute, type.camundaName()));
            }
        }
        for (String object : Set.of("validate", "properties")) {
            if (component.has(object) && !component.path(object).isObject()) {
                refuse(SchemaErrorMessage.of("object", object));
            }
        }
        for (String attribute : component.path("validate").propertyNames()) {
            if (!ComponentAttributes.allowsValidation(type, attribute)) {
                refuse(SchemaErrorMessage.of("validation", attribute, type.camundaName()));
            }
        }
        for (String flag : Set.of("readonly", "allowAddRemove", "multiple", "isRepeating", "disallowPassedDates")) {
            if (component.has(flag) && !component.path(flag).isBoolean()) {
                refuse(SchemaErrorMessage.of("switch", flag));
            }
        }
        JsonNode required = component.path("validate").path("required");
        if (!required.isMissingNode() && !required.isBoolean()) {
            refuse(SchemaErrorMessage.of("required"));
        }
        component.path("properties").forEachEntry((name, value) -> {
            if (!value.isString()) {
                refuse(SchemaErrorMessage.of("property", name));
            }
        });
    }

    private void texts() {
        for (String attribute : new String[] {"label", "dateLabel", "description", "text"}) {
            JsonNode text = component.path(attribute);
            if (text.isMissingNode()) {
                continue;
            }
            if (!text.isString()) {
                refuse(SchemaErrorMessage.of("plain", attribute));
            } else if (text.stringValue().startsWith("=") || text.stringValue().contains("{{")) {
                refuse(SchemaErrorMessage.of("plain", attribute));
            }
        }

        JsonNode message = component.path("validate").path(FormField.PATTERN_MESSAGE);
        if (!message.isMissingNode()
                && (!message.isString() || message.stringValue().startsWith("="))) {
            refuse(SchemaErrorMessage.of("plain", "validate." + FormField.PATTERN_MESSAGE));
        }
        if (type == FieldType.TEXT) {
            Markdown.problem(component.path("text").asString("")).ifPresent(this::refuse);
        }
    }

    private void condition(Set<String> earlier) {
        JsonNode conditional = component.path("conditional");
        if (conditional.isMissingNode() || conditional.isNull()) {
            return;
        }
        if (!conditional.isObject()
                || conditional.size() != 1
                || !conditional.path("hide").isString()) {
            refuse(SchemaErrorMessage.of("conditional"));
            return;
        }
        try {
            for (String read :
                    HideCondition.parse(conditional.path("hide").stringValue()).reads()) {
                if (!earlier.contains(read)) {
                    refuse(SchemaErrorMessage.of("condition-field", read));
                }
            }
        } catch (InvalidHideCondition e) {
            refuse(e.reason());
        }
    }

    private void kind() {
        if (type == FieldType.DATE
                && !component.path("subtype").asString("date").equals("date")) {
            refuse(SchemaErrorMessage.of("date"));
        }
        if (type == FieldType.NUMBER) {
            within("decimalDigits", component.path("decimalDigits"), 0, 6);
            if (component.has("increment") && !ModelerDefaults.isStep(component.path("increment"))) {
                refuse(SchemaErrorMessage.of("increment"));
            }
        }
        if (type == FieldType.LIST) {
            within("defaultRepetitions", component.path("defaultRepetitions"), 0, RowRule.MAX_ROWS);
            if (component.path("validate").path("required").asBoolean(false)
                    && component.path("defaultRepetitions").asInt(1) < 1) {
                refuse(SchemaErrorMessage.of("required-list"));
            }
            if (!component.path("isRepeating").asBoolean(true)) {
                refuse(SchemaErrorMessage.of("repeating"));
            }
        }
        String validationType =
                component.path("validate").path("validationType").asString("custom");
        if (!validationType.isEmpty()
                && !validationType.equals("custom")
                && ModelerDefaults.pattern(validationType).isEmpty()) {
            refuse(SchemaErrorMessage.of("validation-type", validationType));
        }
        component.path("appearance").forEachEntry((name, value) -> {
            if (!value.isString() || value.stringValue().startsWith("=")) {
                refuse(SchemaErrorMessage.of("plain", name));
            }
        });
        if (component.has("accept") && !component.path("accept").isString()) {
            refuse(SchemaErrorMessage.of("accept"));
        }
    }

    private void lengths() {
        JsonNode validate = component.path("validate");
        within("validate.minLength", validate.path("minLength"), 0, LONGEST_TEXT);
        within("validate.maxLength", validate.path("maxLength"), 1, LONGEST_TEXT);
        ordered("minLength", "maxLength");
        for (String bound : new String[] {"min", "max"}) {
            if (validate.has(bound) && !validate.path(bound).isNumber()) {
                refuse(SchemaErrorMessage.of("number", bound));
            }
        }
        ordered("min", "max");
    }

    private void ordered(String low, String high) {
        JsonNode least = component.path("validate").path(low);
        JsonNode most = component.path("validate").path(high);
        if (least.isNumber() && most.isNumber() && least.decimalValue().compareTo(most.decimalValue()) > 0) {
            refuse(SchemaErrorMessage.of("range", low, high));
        }
    }

    private void within(String name, JsonNode value, int least, int most) {
        if (value.isMissingNode()) {
            return;
        }
        if (!value.isInt() || value.intValue() < least || value.intValue() > most) {
            refuse(SchemaErrorMessage.of("whole-number", name, least, most));
        }
    }

    private void refuse(SchemaErrorMessage reason) {
        sound = false;
        problems.accept(reason);
    }
}
