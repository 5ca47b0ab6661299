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

    static Result of(FieldUnderCheck checkedField, JsonNode sent) {
        int decimals = checkedField.field().validation().decimalDigits();
        if (!sent.isNumber() || (sent.isFloatingPointNumber() && !Double.isFinite(sent.asDouble(Double.NaN)))) {
            return unreadable(checkedField);
        }
        BigDecimal number = sent.decimalValue().stripTrailingZeros();
        long digits = (long) number.precision() - number.scale();
        if (digits > WHOLE_DIGITS) {
            // shorten the number for the message: a client could send one that would fill a disk if written out
            Object shortened =
                    digits > READABLE_DIGITS ? number.round(new MathContext(3)).toString() : number;
            BigDecimal limit = BigDecimal.TEN.pow(WHOLE_DIGITS).subtract(BigDecimal.ONE);
            return number.signum() > 0
                    ? checkedField.rejected("max", limit, shortened, null)
                    : checkedField.rejected("min", limit.negate(), shortened, null);
        }
        if (number.scale() > decimals) {
            return unreadable(checkedField);
        }
        JsonNode value = number.scale() > 0 ? NODES.numberNode(number) : wholeNumber(number.longValueExact());
        BigDecimal min = checkedField.field().validation().min();
        BigDecimal max = checkedField.field().validation().max();
        if (checkedField.complete() && min != null && number.compareTo(min) < 0) {
            return checkedField.rejected("min", min, number, value);
        }
        if (checkedField.complete() && max != null && number.compareTo(max) > 0) {
            return checkedField.rejected("max", max, number, value);
        }
        BigDecimal step = checkedField.field().validation().increment();
        if (checkedField.complete() && step != null && number.remainder(step).signum() != 0) {
            return checkedField.rejected(
                    "pattern", null, null, value, Map.of("kind", "increment", "example", near(number, step)));
        }
        return checkedField.accepted(value);
    }

    /** Returns the nearest valid multiples below and above the number. */
    private static String near(BigDecimal number, BigDecimal step) {
        BigDecimal below = number.divide(step, 0, RoundingMode.FLOOR).multiply(step);
        return below.toPlainString() + " · " + below.add(step).toPlainString();
    }

    private static Result unreadable(FieldUnderCheck checkedField) {
        FormField field = checkedField.field();
        Map<String, Object> messageArguments = !field.money()
                ? Map.of()
                : field.currency()
                        .<Map<String, Object>>map(it -> Map.of("kind", "money", "example", it))
                        .orElse(Map.of("kind", "amount"));
        return checkedField.rejected("type", field.validation().decimalDigits(), null, null, messageArguments);
    }

    /** Returns the same node type that parsing the number again would produce. */
    private static JsonNode wholeNumber(long number) {
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }
}
