package org.hito.platform.text;

import java.util.regex.Pattern;

/**
 * The rules for invisible characters in all input. Controls, lone surrogates and text direction marks are forbidden: the
 * database rejects some, and others make a name look like another one. Zero-width spaces carry no meaning and are removed.
 * Joiners and variation selectors stay, because emoji and some scripts need them.
 */
public final class InvisibleCharacters {

    /** Includes the vertical tab and the form feed, which Word uses for manual line and page breaks. */
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    /** Soft hyphen, zero-width space, word joiner and byte order mark. */
    private static final Pattern ZERO_WIDTH = Pattern.compile("[\\u00ad\\u200b\\u2060\\ufeff]");

    /** Spaces, format characters, variation selectors, and the letters and symbols that are drawn as nothing. */
    private static final Pattern BLANK = Pattern.compile("[\\s\\p{Z}\\p{Cf}\\u034f\\u115f\\u1160\\u17b4\\u17b5"
            + "\\u180b-\\u180f\\u2800\\u3164\\ufe00-\\ufe0f\\uffa0\\x{e0100}-\\x{e01ef}]*+");

    private InvisibleCharacters() {}

    /** Whether a reader would see nothing. */
    public static boolean isBlank(String text) {
        return text.isBlank() || BLANK.matcher(text).matches();
    }

    /** Leaves one kind of line break and no zero-width spaces. Invisible text becomes blank. Forbidden characters stay. */
    public static String normalise(String text) {
        if (isPlain(text)) {
            return text;
        }
        String lines = LINE_BREAK.matcher(text).replaceAll("\n");
        return isBlank(lines) ? "" : ZERO_WIDTH.matcher(lines).replaceAll("");
    }

    /** Normalises pasted text and removes the forbidden characters, which the user could not find to delete them. */
    public static String clean(String text) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder kept = new StringBuilder(text.length());
        normalise(text).codePoints().filter(it -> !isForbidden(it)).forEach(kept::appendCodePoint);
        return normalise(kept.toString());
    }

    /** Whether a normalised text of several lines has a forbidden character. */
    public static boolean hasForbiddenInText(String text) {
        return text.codePoints().anyMatch(InvisibleCharacters::isForbidden);
    }

    private static boolean isPlain(String text) {
        return text.chars().allMatch(it -> (it >= ' ' && it <= '~') || it == '\n' || it == '\t');
    }

    /** Line feeds and tabs are allowed. */
    private static boolean isForbidden(int character) {
        return (Character.isISOControl(character) && character != '\n' && character != '\t')
                || (character >= 0xD800 && character <= 0xDFFF)
                || isDirectionMark(character);
    }

    /** For a text of one line. */
    public static boolean hasForbiddenInLine(String text) {
        return text.codePoints().anyMatch(it -> isForbidden(it) || it == '\n' || it == '\t');
    }

    private static boolean isDirectionMark(int character) {
        return switch (Character.getDirectionality(character)) {
            case Character.DIRECTIONALITY_LEFT_TO_RIGHT_EMBEDDING,
                    Character.DIRECTIONALITY_LEFT_TO_RIGHT_OVERRIDE,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_EMBEDDING,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_OVERRIDE,
                    Character.DIRECTIONALITY_POP_DIRECTIONAL_FORMAT,
                    Character.DIRECTIONALITY_LEFT_TO_RIGHT_ISOLATE,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_ISOLATE,
                    Character.DIRECTIONALITY_FIRST_STRONG_ISOLATE,
                    Character.DIRECTIONALITY_POP_DIRECTIONAL_ISOLATE -> true;
            default -> character == '\u200E' || character == '\u200F' || character == '\u061C';
        };
    }
}
