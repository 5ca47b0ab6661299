package org.hito.form;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Map;
import org.hito.form.ValueCheck.Result;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Validates a number answer. The value is exact and never has more digits than a database column for money. */
final class NumberCheck {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int WHOLE_DIGITS = 15;
    private static final int READABLE_DIGITS = 30;

    private NumberCheck() {}

    static Result of(FieldUnderCheck asked, JsonNode sent) {
        int decimals = asked.field().validation().decimalDigits();
        if (!sent.isNumber() || (sent.isFloatingPointNumber() && !Double.isFinite(sent.asDouble(Double.NaN)))) {
            return unreadable(asked);
        }
        BigDecimal number = sent.decimalValue().stripTrailingZeros();
        long digits = (long) number.precision() - number.scale();
        if (digits > WHOLE_DIGITS) {
            // shorten the number for the message: a client could send one that would fill a disk if written out
            Object shortened =
                    digits > READABLE_DIGITS ? number.round(new MathContext(3)).toString() : number;
            BigDecimal limit = BigDecimal.TEN.pow(WHOLE_DIGITS).subtract(BigDecimal.ONE);
            return number.signum() > 0
                    ? asked.rejected("max", limit, shortened, null)
                    : asked.rejected("min", limit.negate(), shortened, null);
        }
        if (number.scale() > decimals) {
            return unreadable(asked);
        }
        JsonNode value = number.scale() > 0 ? NODES.numberNode(number) : wholeNumber(number.longValueExact());
        BigDecimal min = asked.field().validation().min();
        BigDecimal max = asked.field().validation().max();
        if (asked.complete() && min != null && number.compareTo(min) < 0) {
            return asked.rejected("min", min, number, value);
        }
        if (asked.complete() && max != null && number.compareTo(max) > 0) {
            return asked.rejected("max", max, number, value);
        }
        BigDecimal step = asked.field().validation().increment();
        if (asked.complete() && step != null && number.remainder(step).signum() != 0) {
            return asked.rejected(
                    "pattern", null, null, value, Map.of("kind", "increment", "example", near(number, step)));
        }
        return asked.accepted(value);
    }

    /** Returns the nearest valid multiples below and above the number. */
    private static String near(BigDecimal number, BigDecimal step) {
        BigDecimal below = number.divide(step, 0, RoundingMode.FLOOR).multiply(step);
        return below.toPlainString() + " · " + below.add(step).toPlainString();
    }

    private static Result unreadable(FieldUnderCheck asked) {
        FormField field = asked.field();
        Map<String, Object> words = !field.money()
                ? Map.of()
                : field.currency()
                        .<Map<String, Object>>map(it -> Map.of("kind", "money", "example", it))
                        .orElse(Map.of("kind", "amount"));
        return asked.rejected("type", field.validation().decimalDigits(), null, null, words);
    }

    /** Returns the same node type that parsing the number again would produce. */
    private static JsonNode wholeNumber(long number) {
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }
}
