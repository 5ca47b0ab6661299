package org.hito.form.typed;

import java.text.Normalizer;
import java.util.regex.Pattern;
import org.hito.platform.text.InvisibleCharacters;

/**
 * Normalises typed text for storage: composed Unicode (NFC), one kind of line break, no zero-width spaces and no surrounding
 * whitespace.
 */
public final class PlainText {

    private static final Pattern LINE_BREAKS = Pattern.compile("\n+");

    private PlainText() {}

    public static String of(String raw) {
        String text = Normalizer.normalize(InvisibleCharacters.normalise(raw), Normalizer.Form.NFC);
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (start < end && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** The length that limits apply to: the code points that are stored. {@code text-length.js} counts the same way. */
    public static int length(String typed) {
        String text = of(InvisibleCharacters.clean(typed));
        return text.codePointCount(0, text.length());
    }

    /** Whether a text has a forbidden character. A line break is one unless the field has several lines. */
    public static boolean hasControls(String text, boolean manyLines) {
        return InvisibleCharacters.hasForbiddenInText(text) || (!manyLines && text.indexOf('\n') >= 0);
    }

    /** Removes what {@link #hasControls} would reject. In a single line, line breaks become a space. */
    public static String withoutControls(String text, boolean manyLines) {
        String clean = InvisibleCharacters.clean(text);
        return manyLines ? clean : LINE_BREAKS.matcher(clean).replaceAll(" ");
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }
}
