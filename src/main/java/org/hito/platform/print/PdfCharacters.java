package org.hito.platform.print;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.function.SingletonSupplier;

/** Prepares a text for the PDF renderer, so that no character disappears without a trace. */
public final class PdfCharacters {

    /** Printed for a character that no font has. */
    public static final String REPLACEMENT = "\uFFFD";

    /** What XML forbids, and what the renderer silently leaves out: private-use characters, and those newer than the JDK. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[[^\\x20-\\x7E\\t\\n\\r]&&[\\x00-\\x1F\\p{Cs}\\p{Co}\\p{Cn}]]");

    /** The font has emoji that the JDK does not know yet. */
    private static final SingletonSupplier<CmapLookup> EMOJI = SingletonSupplier.of(PdfCharacters::readEmoji);

    private PdfCharacters() {}

    public static String printable(String text) {
        return UNPRINTABLE
                .matcher(WordSymbols.toStandard(text))
                .replaceAll(it -> isRecentEmoji(it.group().codePointAt(0)) ? it.group() : REPLACEMENT);
    }

    private static boolean isRecentEmoji(int character) {
        return !Character.isDefined(character) && EMOJI.obtain().getGlyphId(character) > 0;
    }

    private static CmapLookup readEmoji() {
        ClassPathResource file = new ClassPathResource("pdf/NotoEmoji-Regular.ttf");
        try (TrueTypeFont font = new TTFParser().parse(new RandomAccessReadBuffer(file.getContentAsByteArray()))) {
            return font.getUnicodeCmapLookup();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
