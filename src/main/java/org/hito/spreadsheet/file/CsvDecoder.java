package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.BadInput;

/**
 * Detects the character encoding of a whole CSV file and decodes it. UTF-8 and UTF-16 are recognised directly. Of the
 * Windows, DOS and old Mac encodings, the one that yields the most plausible words is used. If none fits, the file is
 * rejected rather than imported with garbled names.
 */
final class CsvDecoder {

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final List<Charset> OLD = List.of(WINDOWS, Charset.forName("IBM850"), Charset.forName("x-MacRoman"));

    /** Apostrophes and other marks between the letters of one word. */
    private static final String INSIDE_WORDS = "’‘´·";

    private static final String BESIDE_WORDS = INSIDE_WORDS + "“”–—…•€ªº°«»¿¡®™©\u00a0";

    /** Old databases turn only a to z into capitals, which gives "MUñOZ". */
    private static final String LEFT_SMALL = "áéíóúüñ";

    /** One character in this many may be a rare symbol, such as ½, without changing the encoding. */
    private static final int TOLERANCE = 20;

    private static final int EXAMPLE_REACH = 20;

    private final byte[] content;
    private final Charset charset;

    private CsvDecoder(byte[] content, Charset charset) {
        this.content = content;
        this.charset = charset;
    }

    static CsvDecoder of(byte[] content) throws IOException {
        CharsetDecoder unicode = TextEncoding.decoder(content, content.length);
        try (Reader text = new InputStreamReader(new ByteArrayInputStream(content), unicode)) {
            text.transferTo(Writer.nullWriter());
            return new CsvDecoder(content, unicode.charset());
        } catch (CharacterCodingException notUnicode) {
            return new CsvDecoder(
                    content, oldCharset(content).orElseThrow(() -> new BadInput("problem.sheet-letters")));
        }
    }

    /**
     * Decodes the cells of a file that is read as Latin-1, so that a stray byte in a large UTF-8 file affects no other
     * cell. All cells that are not UTF-8 share one encoding.
     *
     * @param sample the start of the file
     */
    static UnaryOperator<String> cellDecoder(byte[] sample) {
        Charset old = oldCharset(sample).orElse(WINDOWS);
        return raw -> {
            if (raw.chars().allMatch(it -> it < 128)) {
                return raw;
            }
            byte[] bytes = raw.getBytes(StandardCharsets.ISO_8859_1);
            return TextEncoding.tryDecode(bytes).orElseGet(() -> new String(bytes, old));
        };
    }

    /** The text without its byte order mark. It is decoded on the fly, because a copy would take twice the memory. */
    Reader open() throws IOException {
        return decode(bytes());
    }

    InputStream bytes() {
        return new ByteArrayInputStream(content);
    }

    /** @param in the result of {@link #bytes} */
    Reader decode(InputStream in) throws IOException {
        PushbackReader text = new PushbackReader(new InputStreamReader(in, charset));
        int first = text.read();
        if (first >= 0 && first != '\ufeff') {
            text.unread(first);
        }
        return text;
    }

    String head(int bytes) {
        return TextEncoding.withoutBom(new String(content, 0, Math.min(bytes, content.length), charset));
    }

    /** No text has the character zero. */
    boolean isBinary() throws IOException {
        char[] buffer = new char[8192];
        try (Reader text = open()) {
            for (int read = text.read(buffer); read >= 0; read = text.read(buffer)) {
                if (String.valueOf(buffer, 0, read).indexOf(0) >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The first word with an accent, if the encoding is that of DOS or of an old Mac. */
    Optional<String> rareExample() {
        if (OLD.indexOf(charset) < 1) {
            return Optional.empty();
        }
        int accent = IntStream.range(0, content.length)
                .filter(it -> content[it] < 0)
                .findFirst()
                .orElseThrow();
        int start = accent;
        int end = accent + 1;
        while (start > 0 && accent - start < EXAMPLE_REACH && inWord(content[start - 1])) {
            start--;
        }
        while (end < content.length && end - accent < EXAMPLE_REACH && inWord(content[end])) {
            end++;
        }
        return Optional.of(new String(content, start, end - start, charset));
    }

    private static boolean inWord(byte letter) {
        return letter < 0 || Character.isLetter(letter);
    }

    private static Optional<Charset> oldCharset(byte[] content) {
        long tolerated =
                IntStream.range(0, content.length).filter(it -> content[it] < 0).count() / TOLERANCE;
        Charset best = null;
        long fewest = tolerated + 1;
        for (Charset candidate : OLD) {
            long misfits = misfits(content, candidate);
            if (misfits < fewest) {
                best = candidate;
                fewest = misfits;
            }
        }
        return Optional.ofNullable(best);
    }

    private static long misfits(byte[] content, Charset charset) {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        String letters = new String(all, charset);
        IntUnaryOperator at = i -> i >= 0 && i < content.length ? letters.charAt(content[i] & 0xff) : ' ';
        return IntStream.range(0, content.length)
                .filter(i -> content[i] < 0
                        && !(charset.equals(WINDOWS) && LEFT_SMALL.indexOf(at.applyAsInt(i)) >= 0)
                        && !(charset.equals(WINDOWS)
                                && isMeasure(at.applyAsInt(i), at.applyAsInt(i - 1), at.applyAsInt(i + 1)))
                        && !fits(at.applyAsInt(i), at.applyAsInt(i - 1), at.applyAsInt(i + 1)))
                .count();
    }

    /** A symbol of a measurement in its usual place, as in "m²", "½ kg" or "3×4". */
    private static boolean isMeasure(int symbol, int before, int after) {
        return !Character.isLetter(after)
                && ("¹²³".indexOf(symbol) >= 0 || ("¼½¾±×÷‰£".indexOf(symbol) >= 0 && !Character.isLetter(before)));
    }

    /** A letter of western Europe whose case agrees with its neighbours, or a mark in its usual place. */
    private static boolean fits(int letter, int before, int after) {
        if (Character.isUpperCase(letter)) {
            return letter < 0x180 && !Character.isLowerCase(before);
        }
        if (Character.isLowerCase(letter) && letter != 'ª' && letter != 'º') {
            return letter < 0x180 && !(Character.isUpperCase(before) && Character.isUpperCase(after));
        }
        boolean inside = Character.isLetter(before) && Character.isLetter(after);
        return (inside ? INSIDE_WORDS : BESIDE_WORDS).indexOf(letter) >= 0;
    }
}
