package org.hito.platform.text;

import java.util.regex.Pattern;

/** Normalises names, so that those differing only in case, accents, spaces or punctuation are equal. */
public final class NameNormaliser {

    /** Matches the legal form at the end of a normalised firm name. Valid in both Java and PostgreSQL. */
    public static final String LEGAL_FORM =
            "( (s a( s)?|sas?|ltda|limitada|e u|eu|esp|e s p|bic|s c a|s en c( s| a)?|y cia|cia|en liquidacion))+$";

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

    private static final Pattern SPACE_OR_COMMA = Pattern.compile("[\\s,]+");

    private NameNormaliser() {}

    /** Returns the name in lower case, with single spaces between words. */
    public static String of(String name) {
        return BETWEEN_WORDS
                .matcher(SearchPatterns.plainFullText(name))
                .replaceAll(" ")
                .strip();
    }

    /** Also removes the legal form, which does not distinguish firms. */
    public static String withoutLegalForm(String name) {
        String plain = of(name);
        String bare = plain.replaceFirst(LEGAL_FORM, "");
        return bare.isEmpty() ? plain : bare;
    }

    /** For search input, whose punctuation must still match: "I+D Andina S.A.S." gives "i+d andina". */
    public static String typedWithoutLegalForm(String typed) {
        String plain = SearchPatterns.plain(typed);
        // LEGAL_FORM must equal a function of the database, which knows "BIC" only without dots.
        String bare = withoutLegalForm(of(plain).replace(" b i c", " bic"));
        return bare.equals(of(plain))
                ? plain
                : SPACE_OR_COMMA
                        .matcher(plain)
                        .results()
                        .map(it -> plain.substring(0, it.start()))
                        .filter(it -> of(it).equals(bare))
                        .findFirst()
                        .orElse(plain);
    }
}
