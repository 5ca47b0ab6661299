package org.hito.creation.map;

import java.text.NumberFormat;
import java.util.Locale;
import org.springframework.context.MessageSource;

/** The words and numbers of a map in one language. */
record MapTexts(MessageSource messages, Locale language) {

    String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, language);
    }

    String number(int value) {
        return NumberFormat.getIntegerInstance(language).format(value);
    }
}
