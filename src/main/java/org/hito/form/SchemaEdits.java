package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.form.modeler.ModelerDefaults;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Helpers that modify the JSON of a validated form schema. */
final class SchemaEdits {
    static final int TEXTFIELD_LENGTH = 300;
    static final int TEXTAREA_LENGTH = 10_000;

    private SchemaEdits() {}

    /** Writes the default maximum lengths, row counts and file types into the schema, so that clients know what will be rejected. */
    static void addDefaults(JsonNode form) {
        for (JsonNode node : form.path("components")) {
            ObjectNode component = (ObjectNode) node;
            FieldType type = type(component);
            if (type.isText() && !component.path("validate").has("maxLength")) {
                component
                        .withObjectProperty("validate")
                        .put("maxLength", type == FieldType.TEXTFIELD ? TEXTFIELD_LENGTH : TEXTAREA_LENGTH);
            }
            if (type == FieldType.TEXTFIELD) {
                ModelerDefaults.addExplicitPattern(component);
            }
            if (type == FieldType.FILES
                    && FileRule.meansAnyEvidence(component.path("accept").asString(""))) {
                component.put("accept", FileRule.ANY_EVIDENCE);
            }
            if (type == FieldType.LIST) {
                component.put(
                        "defaultRepetitions",
                        component.path("defaultRepetitions").asInt(1));
                component.put("allowAddRemove", component.path("allowAddRemove").asBoolean(false));
            }
            addDefaults(component);
        }
    }

    static void localise(JsonNode components, String prefix, FormTexts texts) {
        for (JsonNode node : components) {
            ObjectNode component = (ObjectNode) node;
            String key = prefix + name(component);
            texts.text(key).ifPresent(label -> {
                component.put("label", label);
                if (component.has("dateLabel")) {
                    component.put("dateLabel", label);
                }
            });
            texts.text(key + ".help").ifPresent(help -> component.put("description", help));
            texts.text(key + ".patternError")
                    .ifPresent(it -> component.withObjectProperty("validate").put(FormField.PATTERN_MESSAGE, it));
            texts.text(key + ".row")
                    .ifPresent(row -> component.withObjectProperty("properties").put("row", row));
            if (type(component) == FieldType.TEXT) {
                texts.text(key + ".text").ifPresent(text -> component.put("text", text));
            }
            for (JsonNode option : component.path("values")) {
                texts.text(key + "." + option.path("value").asString(""))
                        .ifPresent(label -> ((ObjectNode) option).put("label", label));
            }
            localise(component.path("components"), below(component, prefix), texts);
        }
    }

    static void offer(JsonNode components, Map<String, List<FormOption>> byValuesKey) {
        for (JsonNode node : components) {
            ObjectNode component = (ObjectNode) node;
            List<FormOption> options =
                    byValuesKey.get(component.path("valuesKey").asString(""));
            if (options != null) {
                offer(component, options);
            }
            offer(component.path("components"), byValuesKey);
        }
    }

    static void offer(ObjectNode choice, List<FormOption> options) {
        choice.remove("valuesKey");
        ArrayNode values = choice.putArray("values");
        options.forEach(
                option -> values.addObject().put("label", option.label()).put("value", option.value()));
    }

    static void setUnit(JsonNode components, String unit) {
        for (JsonNode component : components) {
            if (type(component) == FieldType.NUMBER) {
                ((ObjectNode) component).withObjectProperty("properties").put(FormField.UNIT, unit);
            }
            setUnit(component.path("components"), unit);
        }
    }

    static void setCurrency(JsonNode components, String currency) {
        for (JsonNode component : components) {
            if (component.path("properties") instanceof ObjectNode properties
                    && properties.path(FormField.CURRENCY).asString("").equals(FormField.GIVEN)) {
                properties.put(FormField.CURRENCY, currency);
            }
            setCurrency(component.path("components"), currency);
        }
    }

    static Optional<JsonNode> component(JsonNode components, String prefix, String path) {
        for (JsonNode component : components) {
            if ((prefix + name(component)).equals(path)) {
                return Optional.of(component);
            }
            Optional<JsonNode> inside = component(component.path("components"), below(component, prefix), path);
            if (inside.isPresent()) {
                return inside;
            }
        }
        return Optional.empty();
    }

    static FieldType type(JsonNode component) {
        return FieldType.named(component.path("type").asString("")).orElseThrow();
    }

    /** Returns the name of a component's value: the {@code path} of a group or list, the {@code key} of a field, or empty. */
    static String key(JsonNode component) {
        return component.path(type(component).isContainer() ? "path" : "key").asString("");
    }

    static String name(JsonNode component) {
        String key = key(component);
        return key.isEmpty() ? component.path("id").asString("") : key;
    }

    private static String below(JsonNode component, String prefix) {
        String key = key(component);
        return key.isEmpty() ? prefix : prefix + key + ".";
    }

    /** Removes the plain texts, and relaxes the rules that the stored values would break. */
    static void relaxForStoredValues(ArrayNode components, ObjectNode stored) {
        components.removeIf(it -> it.path("type").asString("").equals("text"));
        for (JsonNode component : components) {
            JsonNode value = stored.path(component.path("key").asString(""));
            if (component.path("validate") instanceof ObjectNode rules) {
                if (value.isMissingNode() || value.isNull()) {
                    rules.remove("required");
                } else if (value.isString() && rules.has("maxLength")) {
                    rules.put(
                            "maxLength",
                            Math.max(
                                    rules.path("maxLength").asInt(),
                                    value.asString().length()));
                }
            }
        }
    }
}
