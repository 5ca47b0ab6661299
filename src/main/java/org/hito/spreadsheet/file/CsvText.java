package org.hito.spreadsheet.file;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.hito.platform.BadInput;
import org.hito.platform.file.TextLetters;

/**
 * The text of a file that does not say how its letters are written. UTF-8 and UTF-16 show by themselves; of what Windows, DOS and
 * old Macs write, the one is taken that makes words. Where none does, the file is refused: a wrong name is worse than none.
 */
final class CsvText {

    private static final List<Charset> OLD =
            List.of(Charset.forName("windows-1252"), Charset.forName("IBM850"), Charset.forName("x-MacRoman"));

    /** Apostrophes, and what else stands between the letters of one word. */
    private static final String INSIDE_WORDS = "’‘´·";

    private static final String BESIDE_WORDS = INSIDE_WORDS + "“”–—…•€ªº°«»¿¡®™©\u00a0";

    private CsvText() {}

    static String of(byte[] content) {
        return decoded(content).orElseThrow(() -> new BadInput("problem.sheet-letters"));
    }

    /** Decodes one cell that was read as Latin-1, so that a stray byte in a large file affects no other cell. */
    static String ofCell(String raw) {
        return raw.chars().allMatch(it -> it < 128)
                ? raw
                : decoded(raw.getBytes(StandardCharsets.ISO_8859_1)).orElse(raw);
    }

    private static Optional<String> decoded(byte[] content) {
        return TextLetters.sure(content).or(() -> OLD.stream()
                .map(it -> new String(content, it))
                .filter(CsvText::makesWords)
                .findFirst());
    }

    private static boolean makesWords(String text) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter > 127 && !fits(letter, at(text, i - 1), at(text, i + 1))) {
                return false;
            }
        }
        return true;
    }

    /** A letter of western Europe whose case agrees with its neighbours, or a mark where marks stand. */
    private static boolean fits(char letter, char before, char after) {
        if (Character.isUpperCase(letter)) {
            return letter < 0x180 && !Character.isLowerCase(before);
        }
        if (Character.isLowerCase(letter) && letter != 'ª' && letter != 'º') {
            return letter < 0x180 && !(Character.isUpperCase(before) && Character.isUpperCase(after));
        }
        boolean inside = Character.isLetter(before) && Character.isLetter(after);
        return (inside ? INSIDE_WORDS : BESIDE_WORDS).indexOf(letter) >= 0;
    }

    private static char at(String text, int i) {
        return i >= 0 && i < text.length() ? text.charAt(i) : ' ';
    }
}
