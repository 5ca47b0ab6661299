package org.hito.form;

import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.context.MessageSource;

/** Finds the message for a field error: the one specific to the field's type, or else the general one for the error code. */
final class ErrorMessages {

    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

    private ErrorMessages() {}

    static String of(FieldError error, MessageSource messages, Locale locale) {
        Object[] args = {
            limit(error, locale),
            error.args().getOrDefault("actual", ""),
            error.args().getOrDefault("example", "")
        };
        String general = "form.error." + error.code();
        String fallback = messages.getMessage(general, args, locale);
        String special = general + "." + error.args().getOrDefault("kind", "any");
        String text = messages.getMessage(special, args, fallback, locale);
        return text == null ? fallback : text;
    }

    /** Formats the limit: a date in the user's format, and money with its currency. */
    private static Object limit(FieldError error, Locale locale) {
        Object limit = error.args().getOrDefault("limit", "");
        Object currency = error.args().get("currency");
        if (limit instanceof Number && currency != null) {
            return NumberFormat.getNumberInstance(locale).format(limit) + " " + currency;
        }
        return limit instanceof String day && DAY.matcher(day).matches()
                ? DateTimeFormatter.ofPattern("d MMM yyyy", locale).format(LocalDate.parse(day))
                : limit;
    }
}
