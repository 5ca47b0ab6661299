package org.hito.form;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes or rewrites harmless extra attributes that Camunda Modeler saves in a form's JSON, before the form is validated. */
final class ModelerJsonNormaliser {

    /** Hito adds its own buttons and spacing. */
    private static final Set<String> LAYOUT_ONLY = Set.of("button", "spacer");

    private static final List<String> LIMITS = List.of("minLength", "maxLength", "min", "max");

    private ModelerJsonNormaliser() {}

    static void normalise(ObjectNode form) {
        form.remove("versionTag");
        // Both platforms use the same form library, so only the components matter.
        if (form.path("executionPlatform").asString("").equals("Camunda Cloud")) {
            form.put("executionPlatform", "Camunda Platform").put("executionPlatformVersion", "7.24.0");
        }
        children(form, "Field");
    }

    private static void children(JsonNode parent, String position) {
        if (!(parent.path("components") instanceof ArrayNode components)) {
            return;
        }
        for (int i = 0; i < components.size(); i++) {
            String own = position + "_" + i;
            if (components.get(i) instanceof ObjectNode component) {
                FieldType.named(component.path("type").asString("")).ifPresent(it -> component(it, component, own));
            }
        }
        components.removeIf(ModelerJsonNormaliser::showsNothing);
    }

    private static boolean showsNothing(JsonNode component) {
        String type = component.path("type").asString("");
        return LAYOUT_ONLY.contains(type)
                || type.equals("group") && component.path("components").isEmpty();
    }

    private static void component(FieldType type, ObjectNode component, String position) {
        if (component.path("disabled").booleanValue(false)) {
            component.put("readonly", true).remove("disabled");
        }
        removeUnused(component, it -> ComponentAttributes.allows(type, it));
        if (component.path("conditional") instanceof ObjectNode conditional
                && conditional.valueStream().allMatch(ModelerJsonNormaliser::isOff)) {
            component.remove("conditional");
        }
        if (component.path("validate") instanceof ObjectNode validate) {
            removeUnused(validate, "required"::equals);
            LIMITS.forEach(it -> parseLimit(validate, it));
        }
        String key = SchemaEdits.key(component);
        if (type == FieldType.TEXT || type == FieldType.SEPARATOR) {
            component.remove("label");
            component.put("id", component.path("id").asString(position));
        } else if (type != FieldType.GROUP && isOff(component.path("label")) && isOff(component.path("dateLabel"))) {
            component.put("label", key);
        }
        children(component, position);
    }

    private static void removeUnused(ObjectNode settings, Predicate<String> meaningful) {
        settings.remove(settings.propertyNames().stream()
                .filter(it -> !meaningful.test(it) && isOff(settings.path(it)))
                .toList());
    }

    private static boolean isOff(JsonNode setting) {
        return setting.isMissingNode()
                || !setting.booleanValue(true)
                || setting.isString() && setting.stringValue().isBlank();
    }

    private static void parseLimit(ObjectNode validate, String limit) {
        String text = validate.path(limit).isString()
                ? validate.path(limit).stringValue().strip()
                : "";
        if (text.matches("-?\\d{1,9}")) {
            validate.put(limit, Integer.parseInt(text));
        } else if (text.matches("-?\\d{1,18}(\\.\\d{1,6})?")) {
            validate.put(limit, new BigDecimal(text));
        }
    }
}
