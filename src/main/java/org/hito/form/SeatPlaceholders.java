package org.hito.form;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.hito.platform.NameNormaliser;
import org.springframework.context.MessageSource;

/**
 * Supplies and recognises the numbered names that are stored for an open seat of a planned advisory council. Released
 * forms require a firm and a person in every seat, and programs read these names.
 */
public final class SeatPlaceholders {

    /** The number of seats, and the highest number in a placeholder. */
    public static final int SEATS = 9;

    private static final String FIRM = "creation.organisation.firm-to-invite";
    private static final String HOLDER = "creation.organisation.holder-to-name";
    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final MessageSource messages;

    public SeatPlaceholders(MessageSource messages) {
        this.messages = messages;
    }

    public String firm(int number, Locale locale) {
        return text(FIRM, number, locale);
    }

    public String holder(int number, Locale locale) {
        return text(HOLDER, number, locale);
    }

    /** Whether the name is the placeholder of a firm, in any language. */
    public boolean isFirm(String name) {
        return matches(FIRM, name);
    }

    /** Whether the name is the placeholder of a person, in any language. */
    public boolean isHolder(String name) {
        return matches(HOLDER, name);
    }

    /** Whether the text quotes the placeholder of a firm, without its number. */
    public boolean isQuotedIn(String text) {
        return LANGUAGES.stream()
                .anyMatch(it -> text.contains(text(FIRM, "", it).strip()));
    }

    private boolean matches(String key, String name) {
        String plain = plain(name);
        return IntStream.rangeClosed(1, SEATS)
                .filter(number -> plain.contains(String.valueOf(number)))
                .anyMatch(number -> LANGUAGES.stream().anyMatch(it -> plain.equals(plain(text(key, number, it)))));
    }

    private static String plain(String name) {
        return NameNormaliser.withoutLegalForm(name).replace(" ", "");
    }

    private String text(String key, Object number, Locale locale) {
        return messages.getMessage(key, new Object[] {number}, locale);
    }
}
