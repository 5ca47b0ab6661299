package org.hito.form;

import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Validates the properties with which a form's fields refer to other lists and forms. */
final class ListRules {

    static final String NAME = "[A-Za-z][A-Za-z0-9_]{0,60}";

    private static final String ELSEWHERE = "[a-z][a-z0-9-]{0,60}(\\." + NAME + ")+";

    private ListRules() {}

    static void check(JsonNode form, JsonNode component, boolean inList, Consumer<SchemaErrorMessage> problems) {
        JsonNode properties = component.path("properties");
        String from = properties.path(FormField.FROM).asString("");
        boolean carried = properties.has(CarriedList.ROWS);
        String allowed = inList ? several(NAME) + "|" + ELSEWHERE : carried ? several(ELSEWHERE) : ELSEWHERE;
        if (!from.isEmpty() && !from.matches(allowed)) {
            problems.accept(SchemaErrorMessage.of("from"));
        }
        if (carried
                && (from.isEmpty()
                        || !component.path("allowAddRemove").asBoolean(false)
                        || !properties.path(CarriedList.ROWS).asString("").matches("all|ticked"))) {
            problems.accept(SchemaErrorMessage.of("from-rows"));
        }
        if (properties.has(CarriedList.EXCEPT)) {
            try {
                HideCondition.parse(properties.path(CarriedList.EXCEPT).asString(""));
            } catch (InvalidHideCondition e) {
                problems.accept(e.reason());
            }
        }
        if (properties.has(FormField.ONE_OF)
                && !(isTextField(component)
                        && isColumn(
                                form,
                                "",
                                false,
                                properties.path(FormField.ONE_OF).asString("")))) {
            problems.accept(SchemaErrorMessage.of("one-of"));
        }
    }

    private static String several(String one) {
        return "(?:%s)(?:%s(?:%s)){0,9}".formatted(one, CarriedList.SEPARATOR, one);
    }

    /** Whether the path leads to a text field in a list. The form may still have other faults. */
    private static boolean isColumn(JsonNode parent, String prefix, boolean inList, String path) {
        return parent.path("components").valueStream().anyMatch(it -> {
            String key = it.path("path").asString("");
            return (inList
                            && isTextField(it)
                            && path.equals(prefix + it.path("key").asString("")))
                    || isColumn(
                            it, key.isEmpty() ? prefix : prefix + key + ".", inList || is(it, FieldType.LIST), path);
        });
    }

    private static boolean isTextField(JsonNode component) {
        return is(component, FieldType.TEXTFIELD);
    }

    private static boolean is(JsonNode component, FieldType type) {
        return component.path("type").asString("").equals(type.camundaName());
    }
}
