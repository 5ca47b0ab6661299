package org.hito.form;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** What a field proposes must pass its own rules: the example of its pattern, and its default. */
final class ExampleRules {
    private ExampleRules() {}

    static void compile(JsonNode component, Consumer<SchemaReason> refuse) {
        JsonNode pattern = component.path("validate").path("pattern");
        if (pattern.isMissingNode()) {
            return;
        }
        if (pattern.asString("").isEmpty()) {
            refuse.accept(SchemaReason.of("pattern-text"));
            return;
        }
        try {
            Pattern.compile(pattern.asString(""));
        } catch (PatternSyntaxException e) {
            refuse.accept(SchemaReason.of("pattern", String.valueOf(e.getMessage())));
        }
    }

    /** For components without other problems; what lies inside one is read when its own turn comes. */
    static void check(JsonNode component, Consumer<SchemaReason> refuse) {
        if (component.has("components")) {
            return;
        }
        FormField field = FieldReader.field(component, "", false);
        if (field.validation().pattern() != null && component.path("properties").has("example")) {
            passes(field, component.path("properties").path("example"), FormData.Mode.COMPLETE, "example", refuse);
        }
        field.defaultValue().ifPresent(value -> passes(field, value, FormData.Mode.DRAFT, "defaultValue", refuse));
    }

    private static void passes(
            FormField field, JsonNode value, FormData.Mode mode, String name, Consumer<SchemaReason> refuse) {
        ValueCheck.Refusal refusal = ValueCheck.of(field, value, mode).error();
        if (refusal != null) {
            refuse.accept(SchemaReason.of("own-rules", name, refusal.code()));
        }
    }
}
