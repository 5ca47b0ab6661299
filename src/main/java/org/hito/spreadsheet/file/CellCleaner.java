package org.hito.spreadsheet.file;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.hito.platform.text.InvisibleCharacters;

/** Cleans a cell's text of artefacts from copying and from wrong encodings. */
final class CellCleaner {

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final String CONTINUATION = "[\\x80-\\xbf€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]";

    /** The UTF-8 bytes of a Latin letter, a punctuation mark or a byte order mark, decoded as Windows-1252 or Latin-1. */
    private static final Pattern DOUBLE_ENCODED = Pattern.compile("(?:[ÂÃ]|â[€‚„\\x80\\x82\\x84]|ï»)" + CONTINUATION);

    private static final Pattern SPACE = Pattern.compile("\\h");

    private CellCleaner() {}

    /** Leaves one kind of space and one kind of line break. */
    static String clean(String text) {
        if (printableAscii(text)) {
            return text;
        }
        return SPACE.matcher(InvisibleCharacters.clean(text)).replaceAll(" ");
    }

    /** Turns {@code CaÃ±ada} into {@code Cañada}. */
    static String repairAccents(String text) {
        return printableAscii(text) ? text : DOUBLE_ENCODED.matcher(text).replaceAll(it -> decode(it.group()));
    }

    private static String decode(String garbled) {
        byte[] bytes = garbled.getBytes(WINDOWS);
        for (int i = 0; i < bytes.length; i++) {
            if (garbled.charAt(i) <= 0xff) {
                bytes[i] = (byte) garbled.charAt(i);
            }
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static boolean printableAscii(String text) {
        return text.chars().allMatch(it -> it >= ' ' && it <= '~');
    }
}
