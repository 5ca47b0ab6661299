package org.hito.form;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Checks, in a form definition, that a field's default value and the sample value for its regular expression pass the
 * field's own validation.
 */
final class ExampleRules {
    private ExampleRules() {}

    static void compile(JsonNode component, Consumer<SchemaErrorMessage> refuse) {
        JsonNode pattern = component.path("validate").path("pattern");
        if (pattern.isMissingNode()) {
            return;
        }
        if (pattern.asString("").isEmpty()) {
            refuse.accept(SchemaErrorMessage.of("pattern-text"));
            return;
        }
        try {
            Pattern.compile(pattern.asString(""));
        } catch (PatternSyntaxException e) {
            refuse.accept(SchemaErrorMessage.of("pattern", String.valueOf(e.getMessage())));
        }
    }

    /** Only for components with no other problems. Nested components are checked separately. */
    static void check(JsonNode component, Consumer<SchemaErrorMessage> refuse) {
        if (component.has("components")) {
            return;
        }
        FormField field = FieldReader.field(component, "", false);
        if (field.validation().pattern() != null && component.path("properties").has("example")) {
            passes(
                    field,
                    component.path("properties").path("example"),
                    FormDataValidator.Mode.COMPLETE,
                    "example",
                    refuse);
        }
        field.defaultValue()
                .ifPresent(value -> passes(field, value, FormDataValidator.Mode.DRAFT, "defaultValue", refuse));
    }

    private static void passes(
            FormField field,
            JsonNode value,
            FormDataValidator.Mode mode,
            String name,
            Consumer<SchemaErrorMessage> refuse) {
        ValueCheck.Rejection rejection = ValueCheck.of(field, value, mode).error();
        if (rejection != null) {
            refuse.accept(SchemaErrorMessage.of("own-rules", name, rejection.code()));
        }
    }
}
