package org.hito.form;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.FormatStyle;
import java.util.Locale;
import org.hito.form.typed.TypedText;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;

/** Formats form values for one locale. */
record FormValueFormatter(MessageSource messages, Locale locale, FormDocuments documents) {
    private static final BigDecimal FIRST_YEAR = BigDecimal.valueOf(1900);
    private static final BigDecimal LAST_YEAR = BigDecimal.valueOf(2200);
    private static final int LONGEST = 40;
    private static final int CENTS = 2;

    String text(String key, Object... args) {
        String text = messages.getMessage(key, args, locale);
        return text == null ? "" : text;
    }

    String number(JsonNode number) {
        return format(number, true, 0, locale);
    }

    /** Formats money with two decimals or none. */
    String money(JsonNode number) {
        boolean cents = number.decimalValueOpt()
                .filter(it -> it.stripTrailingZeros().scale() > 0)
                .isPresent();
        return format(number, true, cents ? CENTS : 0, locale);
    }

    /** Formats a number for an input field: no grouping, and the locale's decimal separator. */
    String editable(JsonNode number) {
        return editable(number, locale);
    }

    static String editable(JsonNode number, Locale locale) {
        return format(number, false, 0, locale);
    }

    private static String format(JsonNode node, boolean grouped, int decimals, Locale locale) {
        BigDecimal number = node.decimalValueOpt().orElse(null);
        if (number == null || number.precision() > LONGEST || Math.abs((long) number.scale()) > LONGEST) {
            return node.toString();
        }
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setGroupingUsed(grouped);
        format.setMaximumFractionDigits(Math.max(decimals, number.scale()));
        format.setMinimumFractionDigits(decimals);
        return format.format(number);
    }

    String date(String isoDate) {
        try {
            return LocalDate.parse(isoDate)
                    .format(DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM)
                            .withLocale(locale));
        } catch (DateTimeParseException notADate) {
            return isoDate;
        }
    }

    /** Formats a scalar value as display text. */
    String plain(FormField field, JsonNode value) {
        if (value.isNull()) {
            return "";
        }
        if (value.isBoolean()) {
            return text(value.booleanValue() ? "form.yes" : "form.no");
        }
        if (value.isNumber()) {
            String unit = field.currency().map(it -> " " + it).orElse("");
            return (field.money() ? money(value) : isYear(field.validation()) ? editable(value) : number(value)) + unit;
        }
        String text = value.asString("");
        if (field.type() == FieldType.DATE) {
            return date(text);
        }
        return field.type().isChoice()
                ? field.option(text).map(FormOption::label).orElse(text)
                : TypedText.of(field.properties()).map(it -> it.shown(text)).orElse(text);
    }

    /** A number whose limits are both years is treated as a year, which has no thousands separator. */
    private static boolean isYear(FieldValidation rule) {
        return rule.min() != null
                && rule.max() != null
                && rule.min().compareTo(FIRST_YEAR) >= 0
                && rule.max().compareTo(LAST_YEAR) <= 0;
    }
}
