package org.hito.form;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.hito.platform.text.NameNormaliser;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recognises the numbered names that releases up to 0.6.0 stored for an open seat of a planned advisory council. An open seat
 * is now stored as empty.
 */
public final class SeatPlaceholders {

    /** The number of seats, and the highest number in a placeholder. */
    public static final int SEATS = 9;

    public static final String FORM = "design-organisation";
    public static final String LIST = "advisorySeats";

    private static final String FIRM = "creation.organisation.firm-to-invite";
    private static final String HOLDER = "creation.organisation.holder-to-name";
    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final MessageSource messages;

    public SeatPlaceholders(MessageSource messages) {
        this.messages = messages;
    }

    /** Returns the answers to any form with its open seats empty. The argument is not changed. */
    public JsonNode removedFrom(String form, JsonNode answers) {
        if (!form.equals(FORM)) {
            return answers;
        }
        JsonNode copy = answers.deepCopy();
        copy.path(LIST).forEach(this::clear);
        return copy;
    }

    /** Removes the names that are open, and the position of nobody. Values of the wrong type are left to validation. */
    public void clear(JsonNode row) {
        if (row instanceof ObjectNode seat) {
            if (!seat.hasNonNull("firm")
                    || (seat.path("firm").isString()
                            && isOpenFirm(seat.path("firm").stringValue()))) {
                seat.remove("firm");
            }
            if (!seat.hasNonNull("holder")
                    || (seat.path("holder").isString()
                            && isOpenHolder(seat.path("holder").stringValue()))) {
                seat.remove(List.of("holder", "position"));
            }
        }
    }

    /** Whether the name is empty, or the placeholder of a firm in any language. */
    public boolean isOpenFirm(String name) {
        return name.isBlank() || matches(FIRM, name);
    }

    /** Whether the name is empty, or the placeholder of a person in any language. */
    public boolean isOpenHolder(String name) {
        return name.isBlank() || matches(HOLDER, name);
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
