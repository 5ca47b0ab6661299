package org.hito.platform;

import java.util.regex.Pattern;

/** Normalises names, so that those differing only in case, accents, spaces or punctuation are equal. */
public final class NameNormaliser {

    /** Matches the legal form at the end of a normalised firm name. Valid in both Java and PostgreSQL. */
    public static final String LEGAL_FORM =
            "( (s a( s)?|sas?|ltda|limitada|e u|eu|esp|e s p|bic|s c a|s en c( s| a)?|y cia|cia|en liquidacion))+$";

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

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
}
