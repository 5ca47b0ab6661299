package org.hito.council.item;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.util.StringUtils;

/**
 * Turns i18n messages into line templates with placeholders, so that stored text that was generated from them can be
 * recognised and translated.
 */
public final class MessageLineTemplates {

    /** A sample number that selects the plural form of a message. */
    private static final int SEVERAL = 97;

    private MessageLineTemplates() {}

    /** Includes the earlier wording of a message, if any, because stored items keep the text they were submitted with. */
    public static List<String> of(MessageSource messages, Locale language, String... keys) {
        Stream<String> earlier = Stream.of(keys)
                .map(key -> key + ".earlier")
                .filter(key -> StringUtils.hasText(messages.getMessage(key, null, "", language)));
        return Stream.concat(Stream.of(keys), earlier)
                .flatMap(it -> lines(messages, language, it))
                .toList();
    }

    private static Stream<String> lines(MessageSource messages, Locale language, String key) {
        boolean counts = messages.getMessage(key, null, language).contains(",choice,");
        return counts
                ? Stream.of(
                        messages.getMessage(key, new Object[] {1}, language),
                        messages.getMessage(key, new Object[] {SEVERAL}, language)
                                .replace(String.valueOf(SEVERAL), "{0}"))
                : Stream.of(messages.getMessage(key, new Object[] {"{0}", "{1}", "{2}", "{3}"}, language));
    }
}
