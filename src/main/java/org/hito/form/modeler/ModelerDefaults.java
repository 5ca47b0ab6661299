package org.hito.form.modeler;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes Camunda Modeler's implicit validation rules explicit, so that pages, validation and API clients use the same rule. */
public final class ModelerDefaults {

    /** @param holds the name of the kind of text, which pages normalise */
    public record PatternDefault(String pattern, String example, String holds) {}

    /** An email address as browsers accept it, and a phone number with its country code and optional spacing. */
    private static final Map<String, PatternDefault> BY_TYPE = Map.of(
            "email",
                    new PatternDefault(
                            "^[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+@[a-zA-Z0-9-]+(\\.[a-zA-Z0-9-]+)*$",
                            "nombre@correo.co", "mail"),
            "phone", new PatternDefault("^(\\+|00)[1-9][0-9 ()-]{5,24}$", "+57 604 123 4567", "phone"));

    private ModelerDefaults() {}

    /** @param validationType as Modeler writes it */
    public static Optional<PatternDefault> pattern(String validationType) {
        return Optional.ofNullable(BY_TYPE.get(validationType));
    }

    /** Adds the pattern and an example to a text field that uses one of Modeler's predefined validation types. */
    public static void addExplicitPattern(ObjectNode field) {
        pattern(field.path("validate").path("validationType").asString("")).ifPresent(it -> {
            field.withObjectProperty("validate").put("pattern", it.pattern());
            ObjectNode properties = field.withObjectProperty("properties");
            Map.of("example", it.example(), "holds", it.holds()).forEach((name, value) -> {
                if (!properties.has(name)) {
                    properties.put(name, value);
                }
            });
        });
    }

    /** Modeler writes a number's increment either as a number or as a string. */
    public static boolean isStep(JsonNode increment) {
        try {
            return new BigDecimal(increment.asString("")).signum() > 0;
        } catch (NumberFormatException noNumber) {
            return false;
        }
    }
}
