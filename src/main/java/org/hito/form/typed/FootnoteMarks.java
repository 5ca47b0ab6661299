package org.hito.form.typed;

import java.util.regex.Pattern;

/** Removes provisional and footnote marks, as in {@code 2024pr}, {@code 2022 (p)}, {@code 12,5*} and {@code Enero 1/}. */
public final class FootnoteMarks {

    private static final String STATUS = "(?:p|pr|pre|prov|provisional|preliminary?|e|est|estimado|r|rev)\\.?";
    private static final Pattern MARK = Pattern.compile("(?i)[*†‡ᵖʳᵉ]"
            + "|(?<=[\\d%)]) ?" + STATUS + "/?(?=$|[ *)-])"
            + "|(?<=[a-z]) pr?$"
            + "|(?<=[\\d%)]|[a-z]{3}|[iv]) ?[¹²³⁴-⁹]/?$"
            + "|(?<=[a-z\\d%)]) ?[(\\[](?:" + STATUS + "|[a-d])[)\\]]"
            + "|(?<=[\\d%)]) ?[(\\[]\\d[)\\]]$"
            + "| (?:[a-z\\d]/|/[a-z])$");

    private FootnoteMarks() {}

    public static boolean isMarked(String text) {
        return MARK.matcher(text).find();
    }

    public static String strip(String text) {
        return MARK.matcher(text).replaceAll("").strip();
    }
}
