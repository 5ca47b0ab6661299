package org.hito.modelling.comparison;

import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Looks up the localised messages and labels that describe the differences between two model releases.
 *
 * @param translations gives the translation of a model's or form's text by its key, or null
 * @param groups gives the name of a group of the chamber by its key
 */
record ComparisonTexts(
        MessageSource messages,
        Locale language,
        Function<String, @Nullable String> translations,
        UnaryOperator<String> groups) {

    private static final String PREFIX = "model-changes.";

    String text(String key, Object... args) {
        return messages.getMessage(PREFIX + key, args, language);
    }

    String textOr(String key, String fallback) {
        return messageOr(PREFIX + key, fallback);
    }

    /** Looks up a text of another feature by its full key. */
    String messageOr(String key, String fallback) {
        return Objects.requireNonNullElse(messages.getMessage(key, null, null, language), fallback);
    }

    /** A property without a label of its own is shown under its technical name, so that no change is hidden. */
    String label(String property) {
        return textOr("property." + property, text("technical", property));
    }

    String value(String value) {
        return textOr("value." + value, value);
    }

    String quote(String text) {
        return text("quoted", text);
    }

    String translate(String key, String spanish) {
        String translated = translations.apply(key);
        return translated == null || translated.isEmpty() ? spanish : translated;
    }
}
