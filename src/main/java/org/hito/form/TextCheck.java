package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.form.ValueCheck.Result;
import org.hito.form.typed.PlainText;
import org.hito.form.typed.TypedText;
import org.hito.platform.colombia.ActivityClass;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.TaxId;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/** Validates a text answer. Text that is far too long is rejected before any processing. */
final class TextCheck {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int TOLD = 5;
    private static final Set<String> NAMING = Set.of("organisation", "anybody");

    private TextCheck() {}

    static Result of(FieldUnderCheck checkedField, JsonNode sent) {
        if (!sent.isString()) {
            return checkedField.type();
        }
        Integer longest = checkedField.field().validation().maxLength();
        Integer shortest = checkedField.field().validation().minLength();
        String raw = sent.stringValue();
        if (longest != null && raw.length() > 8 * longest + 1000) {
            return checkedField.rejected("maxLength", longest, raw.length(), null);
        }
        boolean manyLines = checkedField.field().type() == FieldType.TEXTAREA;
        String text = PlainText.of(read(checkedField.field(), raw));
        if (PlainText.hasControls(text, manyLines)) {
            return checkedField.type();
        }
        if (text.isEmpty()) {
            return checkedField.missing(NODES.nullNode());
        }
        if (checkedField.complete() && takesTaxId(checkedField.field()) && TaxId.isScientific(text)) {
            return checkedField.rejected(
                    "pattern", null, null, NODES.stringNode(text), Map.of("kind", "scientific", "example", text));
        }
        FieldPattern pattern = checkedField.field().validation().pattern();
        if (checkedField.complete()
                && pattern != null
                && isActivity(checkedField.field())
                && ActivityClasses.of(text).isEmpty()) {
            return checkedField.rejected("pattern", null, null, NODES.stringNode(text), ofActivity(text));
        }
        int length = text.codePointCount(0, text.length());
        StringNode value = NODES.stringNode(text);
        if (longest != null && length > longest) {
            return checkedField.rejected("maxLength", longest, length, value);
        }
        if (checkedField.complete() && shortest != null && length < shortest) {
            return checkedField.rejected("minLength", shortest, length, value);
        }
        if (checkedField.complete() && pattern != null && !pattern.accepts(text)) {
            return checkedField.rejected("pattern", null, null, value, explanation(checkedField.field(), pattern));
        }
        TaxId mistyped = checkedField.complete() ? mistyped(checkedField.field(), text) : null;
        return mistyped == null
                ? checkedField.accepted(value)
                : checkedField.rejected(
                        "pattern", null, null, value, Map.of("kind", "checkDigit", "example", mistyped.toString()));
    }

    private static Map<String, Object> explanation(FormField field, FieldPattern pattern) {
        String own = field.properties().getOrDefault(FormField.PATTERN_MESSAGE, "");
        if (!own.isEmpty()) {
            return Map.of("kind", "own", "example", own);
        }
        return pattern.example().isEmpty() ? Map.of("kind", "noExample") : Map.of("example", pattern.example());
    }

    private static boolean takesTaxId(FormField field) {
        return textKind(field) == TypedText.TAX_ID
                || textKind(field) == TypedText.FIRM_TAX_ID
                || NAMING.contains(field.properties().getOrDefault(TypedText.PROPERTY, ""));
    }

    /** Detects a tax id with a wrong check digit, which would otherwise create an organisation named like a number. */
    private static @Nullable TaxId mistyped(FormField field, String text) {
        return NAMING.contains(field.properties().getOrDefault(TypedText.PROPERTY, ""))
                ? TaxId.read(text)
                        .filter(it -> !it.hasValidCheckDigit())
                        .map(TaxId.Typed::taxId)
                        .orElse(null)
                : null;
    }

    /** Normalises a time of day, and a phone number that the field would refuse, also if it comes from the REST API or a file. */
    private static String read(FormField field, String raw) {
        FieldPattern pattern = field.validation().pattern();
        if (textKind(field) == TypedText.PHONE && pattern != null && !pattern.accepts(raw.strip())) {
            return TypedText.PHONE.read(raw);
        }
        return textKind(field) == TypedText.HOUR ? TypedText.HOUR.read(raw) : raw;
    }

    static boolean isActivity(FormField field) {
        return textKind(field) == TypedText.ACTIVITY;
    }

    private static @Nullable TypedText textKind(FormField field) {
        return TypedText.named(field.properties().getOrDefault(TypedText.PROPERTY, ""))
                .orElse(null);
    }

    /** If the user typed words instead of a code, suggests the matching activity classes. */
    private static Map<String, Object> ofActivity(String text) {
        List<ActivityClass> found = ActivityClasses.search(text, TOLD);
        return found.isEmpty()
                ? Map.of("kind", "noActivity")
                : Map.of(
                        "kind",
                        "activity",
                        "example",
                        found.stream().map(ActivityClass::toString).collect(Collectors.joining(" · ")));
    }
}
