package org.hito.form;

import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.AmountParser;
import org.hito.form.typed.PlainText;
import org.hito.form.typed.QuantityParser;
import org.hito.form.typed.TypedText;
import org.hito.platform.text.InvisibleCharacters;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Converts the HTTP parameters of one field to JSON; null if the field was shown and left empty. */
final class ParameterValue {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern ONE_GROUP = Pattern.compile("\\D*+[1-9]\\d{0,2}([.,])\\d{3}\\D*+");

    private ParameterValue() {}

    /** @param unit the unit of a number or the currency of an amount; empty if it is unknown */
    static Optional<JsonNode> of(FormField field, List<String> sent, boolean shown, String unit) {
        if (!shown) {
            return Optional.empty();
        }
        List<String> entered = sent.stream()
                .filter(value -> !InvisibleCharacters.isBlank(value))
                .toList();
        return Optional.of(
                switch (field.type()) {
                    case CHECKBOX -> tick(entered);
                    case CHECKLIST, TAGLIST -> array(entered);
                    case FILES -> array(field.fileRule().multiple() ? entered : newest(entered));
                    default -> entered.isEmpty() ? NODES.nullNode() : single(field, entered.get(0), unit);
                });
    }

    /** In a single-file field, a new upload replaces the previous file. */
    private static List<String> newest(List<String> entered) {
        return entered.isEmpty() ? entered : entered.subList(entered.size() - 1, entered.size());
    }

    private static JsonNode single(FormField field, String text, String unit) {
        return switch (field.type()) {
            case NUMBER -> number(field, text, unit);
            case DATE, SELECT, RADIO -> NODES.stringNode(text.strip());
            default -> text(field, text);
        };
    }

    private static JsonNode tick(List<String> entered) {
        if (entered.isEmpty()) {
            return NODES.booleanNode(false);
        }
        String text = entered.getLast();
        return switch (text) {
            case "true", "on" -> NODES.booleanNode(true);
            case "false" -> NODES.booleanNode(false);
            default -> NODES.stringNode(text);
        };
    }

    private static ArrayNode array(List<String> entered) {
        ArrayNode array = NODES.arrayNode();
        entered.forEach(array::add);
        return array;
    }

    private static JsonNode number(FormField field, String typed, String unit) {
        int decimals = hasThousands(typed) ? Math.min(field.typedDecimals(), 2) : field.typedDecimals();
        Optional<BigDecimal> number =
                field.money() ? AmountParser.read(typed, decimals, unit) : QuantityParser.read(typed, decimals, unit);
        return number.map(ParameterValue::exact)
                .orElseGet(() -> NODES.stringNode(PlainText.withoutControls(typed.strip(), false)));
    }

    /** In a field with three or more decimals, the page's language decides: 500.000 is half a million in Spanish. */
    private static boolean hasThousands(String typed) {
        Matcher group = ONE_GROUP.matcher(typed);
        char separator = DecimalFormatSymbols.getInstance(LocaleContextHolder.getLocale())
                .getGroupingSeparator();
        return group.matches() && group.group(1).charAt(0) == separator;
    }

    private static JsonNode exact(BigDecimal number) {
        return number.scale() == 0 && number.precision() < 10
                ? NODES.numberNode(number.intValueExact())
                : NODES.numberNode(number);
    }

    private static JsonNode text(FormField field, String typed) {
        String text = TypedText.named(field.properties().getOrDefault(TypedText.PROPERTY, ""))
                .map(it -> it.read(typed))
                .orElse(typed);
        return NODES.stringNode(PlainText.withoutControls(text, field.type() == FieldType.TEXTAREA));
    }
}
