package org.hito.platform.text;

/** Fits a copy of a text into a place with a limit, and shows that the rest is missing. */
public final class Excerpts {

    private static final String OMISSION = " […]";

    private Excerpts() {}

    /** Returns the text if it fits. Otherwise the result has at most that length, and ends with "[…]". */
    public static String within(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength - OMISSION.length();
        boolean splitsCharacter = Character.isLowSurrogate(text.charAt(end));
        return text.substring(0, splitsCharacter ? end - 1 : end).stripTrailing() + OMISSION;
    }

    /** The same, but it does not end inside a word, unless the text is a single word. */
    public static String wholeWordsWithin(String text, int maxLength) {
        int space = text.lastIndexOf(' ', maxLength - OMISSION.length());
        return text.length() <= maxLength || space <= 0 ? within(text, maxLength) : text.substring(0, space) + OMISSION;
    }
}
