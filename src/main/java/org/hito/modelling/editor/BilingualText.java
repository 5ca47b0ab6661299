package org.hito.modelling.editor;

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** A text in Spanish and English. The English one may be empty. */
record BilingualText(String spanish, String english) {

    static final BilingualText YES = new BilingualText("Sí", "Yes");
    static final BilingualText NO = new BilingualText("No", "No");

    static BilingualText same(String text) {
        return new BilingualText(text, text);
    }

    /** The answers {@code key} and {@code keyEnglish} of one of the editor's forms. */
    static BilingualText of(JsonNode answers, String key) {
        return new BilingualText(
                answers.path(key).asString(""), answers.path(key + "English").asString(""));
    }

    /** Adds a space and the number, as each language writes it. */
    BilingualText followedBy(BigDecimal number) {
        return new BilingualText(
                spanish + " " + format(number, Locale.forLanguageTag("es")),
                english + " " + format(number, Locale.ENGLISH));
    }

    private static String format(BigDecimal number, Locale locale) {
        return new DecimalFormat("#,##0.######", DecimalFormatSymbols.getInstance(locale)).format(number);
    }

    /** Pairs the lines of both languages. Blank and repeated lines do not count. */
    List<BilingualText> lines() {
        List<String> originals = lines(spanish);
        List<String> translations = lines(english);
        return IntStream.range(0, originals.size())
                .filter(i -> originals.indexOf(originals.get(i)) == i)
                .mapToObj(i -> new BilingualText(originals.get(i), i < translations.size() ? translations.get(i) : ""))
                .toList();
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
    }

    String in(Locale locale) {
        return locale.getLanguage().equals("en") && !english.isEmpty() ? english : spanish;
    }
}
